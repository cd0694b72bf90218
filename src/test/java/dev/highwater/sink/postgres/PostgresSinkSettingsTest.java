package dev.highwater.sink.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.sink.SinkSettingsBinder;
import dev.highwater.sink.egress.EgressPolicy;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("fast")
class PostgresSinkSettingsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres://u:canary@h/d | h:5432 d u canary IF_OFFERED "t"
          postgresql://u.ref:a%2Fb+c@d:e@my_db:6543/d%20b?pgbouncer=true&schema=App | my_db:6543 d b u.ref a/b+c@d:e IF_OFFERED "App"."t"
          postgresql://u:p@h/d?sslmode=require&channel_binding=require | h:5432 d u p VERIFY_FULL "t"
          postgresql://u:p@h/d?sslmode=require&options=endpoint%3Dep-a-1 | h:5432 d u p UNVERIFIED "t"
          postgres://u:p@h/d?workaround=supabase-pooler.vercel&supa=base-pooler.x | h:5432 d u p IF_OFFERED "t"
          postgres://u:p@h/d?socket_timeout=5&statement_cache_size=0&sslaccept=strict | h:5432 d u p VERIFY_FULL "t"
          postgres://u:p@h/d?sslmode=require&sslaccept=accept_invalid_certs | h:5432 d u p UNVERIFIED "t"
          postgres://u:p@h/d?serverVersion=16&charset=utf8&keepalives_idle=30&gssencmode=disable | h:5432 d u p IF_OFFERED "t"
          jdbc:postgresql://h/d?user=u&password=p&ssl=true&sslfactory=org.postgresql.ssl.NonValidatingFactory | h:5432 d u p UNVERIFIED "t"
          jdbc:postgresql://h/d?user=u&password=p&reWriteBatchedInserts=true&tcpKeepAlive=true | h:5432 d u p IF_OFFERED "t"
          postgres://u:p@h:5432 | h:5432 u u p IF_OFFERED "t"
          postgres://u:p@h:5432/?sslmode=require&pool=true | h:5432 u u p UNVERIFIED "t"
          postgres://u:p@h/d?pgbouncer=true&connection_limit=1&sslmode=no-verify | h:5432 d u p UNVERIFIED "t"
          postgres://u:p@h/d?sslrootcert=system&sslnegotiation=direct | h:5432 d u p VERIFY_FULL "t"
          postgresql+psycopg://u:p@[::1]:1,b/d?target_session_attrs=read-write | [::1]:1,b:5432 d u p IF_OFFERED "t"
          jdbc:postgresql://h/d?user=u@x&password=a+b&ssl=true&currentSchema=s | h:5432 d u@x a b VERIFY_FULL "s"."t"
          """)
  void readsUrlsAsPlatformsShowThem(String url, String expected) {
    PostgresSinkSettings settings = bind(Map.of("url", " " + url + "\n", "table", "t"));
    PostgresEndpoint to = settings.endpoint(EgressPolicy.ANY, null, PostgresEndpoint.NOWHERE);

    String hosts =
        to.hosts().all().stream()
            .map(h -> h.name() + ":" + h.port())
            .collect(Collectors.joining(","));
    assertThat(
            String.join(
                " ",
                hosts,
                to.database(),
                to.user(),
                to.password(),
                to.tls().name(),
                to.table().sql()))
        .isEqualTo(expected);
    assertThat(settings + " " + to).doesNotContain("canary");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mysql://u:canary@h/d | t | url must begin with
          postgres://u:canary/1@h/d | t | url is not of the form
          postgres://u:1#canary@h/d | t | url is not of the form
          postgres://u:canary?@h/d | t | url must name a database
          postgres://u:canary%@h/d | t | url has a % that encodes nothing
          postgres://u:canary@/d | t | url has no valid host
          postgres://u:canary@h:0/d | t | url must have a port
          postgres://u%00options%00canary@h/d | t | url must not contain a NUL
          postgres://u@h/d?socketFactory=canary | t | url has a parameter that is not allowed
          postgres://u@h/d?sslfactory=canary | t | url must not have sslfactory
          postgres://u@h/d?gssencmode=require | t | url must not require Kerberos
          postgres://u@h/d?host=canary | t | url has a parameter that is not allowed
          postgres://u@h/d?password=a&canary | t | url has a parameter that is not allowed
          postgres://u@h/d?sslkey=/canary | t | url must not have sslkey
          postgres://u@h/d?sslmode=canary | t | url has an unknown sslmode
          postgres://u@h/d?sslmode=require&sslaccept=canary | t | url has an unknown sslaccept
          postgres://u@h/d?sslmode=require&sslmode=disable | t | url has the parameter sslmode twice
          postgres://u@h/d?sslmode=verify-ca | t | url has sslmode=verify-ca, which needs
          postgres://u@h/d?targetServerType=secondary | t | url must not ask for a standby
          postgres://h/d | t | username is required
          postgres://u@h/d | a.b.c | table must be name or schema.name
          postgres://u@h/d | a"b | table must be name or schema.name
          postgres://u@h/d | üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüü | table has a name of more than 63 bytes
          """)
  void namesTheMistakeWithoutQuotingTheUrl(String url, String table, String message) {
    assertThatThrownBy(() -> bind(Map.of("url", url, "table", table)))
        .hasMessageStartingWith(message)
        .hasMessageNotContaining("canary")
        .hasNoCause();
  }

  @Test
  void theSeparateLoginTakesPrecedence() {
    var settings =
        Map.of("url", "postgres://a:b@h/d", "table", "t", "username", "", "password", "c");

    assertThat(bind(settings).endpoint(EgressPolicy.ANY, null, PostgresEndpoint.NOWHERE))
        .extracting(PostgresEndpoint::user, PostgresEndpoint::password)
        .containsExactly("a", "c");
  }

  private static PostgresSinkSettings bind(Map<String, String> settings) {
    return SinkSettingsBinder.bind(PostgresSinkSettings.class, settings);
  }
}
