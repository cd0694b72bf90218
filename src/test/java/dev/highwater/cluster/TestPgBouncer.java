package dev.highwater.cluster;

import dev.highwater.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** PgBouncer in transaction mode, with one server session for all clients. */
public final class TestPgBouncer {
  private TestPgBouncer() {}

  /** Returns the process, which the caller must end. */
  public static Process start(Path home, TestDatabase server, int port) throws IOException {
    Path users =
        Files.writeString(
            home.resolve("users"),
            "\"%s\" \"%s\"\n".formatted(TestPostgres.USER, TestPostgres.PASSWORD));
    Path settings =
        Files.writeString(
            home.resolve("pgbouncer.ini"),
            """
            [databases]
            * = host=%s port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_file = %s
            pool_mode = transaction
            default_pool_size = 1
            %s
            """
                .formatted(
                    server.address().getHostString(),
                    server.address().getPort(),
                    port,
                    users,
                    "root".equals(System.getProperty("user.name")) ? "user = nobody" : ""));
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    return Programs.command("pgbouncer", settings.toString())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
