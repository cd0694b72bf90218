# ./mvnw package            builds the jar, which is the one that was tested
# docker build -t highwater .
#
# See docs/guides/docker.md.
ARG JAVA=25

FROM eclipse-temurin:${JAVA}-jdk AS layers
COPY image/assemble image/StripNativeLibraries.java /build/
COPY target/highwater.jar /build/
RUN /build/assemble /build/highwater.jar /build/layers

FROM eclipse-temurin:${JAVA}-jre
RUN mkdir -p /var/lib/highwater /opt/highwater/config && chown 10001:10001 /var/lib/highwater
WORKDIR /opt/highwater

# What changes seldom comes first: a new version of the program is a layer of 2 MB, and its cache.
COPY --from=layers /build/layers/native native
COPY --from=layers /build/layers/lib lib
COPY --from=layers /build/layers/highwater.jar highwater.jar
# Only the Java that will use the cache can write it.
RUN --mount=type=bind,source=image/train,target=/train /train /opt/highwater
COPY image/application.yml application.yml

# Each thread of the store would have a pool of native memory of its own, which is never given back.
ENV MALLOC_ARENA_MAX=2
# Otherwise glibc raises both as it frees large bodies, and then keeps their memory.
ENV MALLOC_MMAP_THRESHOLD_=2097152 MALLOC_TRIM_THRESHOLD_=4194304
USER 10001:10001
VOLUME /var/lib/highwater
EXPOSE 8080 8081
# Below 2 GB or two CPUs the JVM would default to the serial collector. JDK_JAVA_OPTIONS can still name one.
# A JVM that cannot use the cache would say so on stdout, in front of a command's JSON.
ENTRYPOINT ["java", "-XX:+AlwaysActAsServerClassMachine", "-XX:AOTCache=/opt/highwater/highwater.aot", "-Xlog:aot*=off,cds*=off", "-Djava.library.path=/opt/highwater/native", "-jar", "/opt/highwater/highwater.jar"]
