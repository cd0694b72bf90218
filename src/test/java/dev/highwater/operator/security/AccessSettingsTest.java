package dev.highwater.operator.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.highwater.operator.security.AccessProperties.Oidc;
import dev.highwater.operator.security.AccessProperties.Token;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loading and validation of {@code highwater.access}. */
@Tag("fast")
class AccessSettingsTest {
  private static final String TOKEN = "w3Zt+2v9/8XmQpLk4Rb7Yc==";

  /** The output of {@code printf %s TOKEN | sha256sum}. */
  private static final String HASH =
      "fff2c6830f4b0e6e593190ef237039f8ca5c2f1195d2a3ca42d348958be165c1";

  @TempDir Path home;

  @Test
  void loadsATokenFromAHashOrAFile() throws IOException {
    Path file = Files.writeString(home.resolve("token"), "another-token-of-somebody\n");
    var tokens =
        new StaticTokenVerifier(
            Map.of(
                "alice", new Token(Role.ADMIN, HASH, null, null),
                "scraper", new Token(Role.METRICS, null, file.toString(), null)));

    assertThat(tokens.find(StaticTokenVerifier.hash(TOKEN)))
        .isEqualTo(new AuthenticatedCaller("alice", Role.ADMIN));
    assertThat(tokens.find(StaticTokenVerifier.hash("another-token-of-somebody")))
        .isEqualTo(new AuthenticatedCaller("scraper", Role.METRICS));
    assertThat(tokens.find(StaticTokenVerifier.hash(TOKEN + " "))).isNull();
    assertThat(tokens.find(StaticTokenVerifier.hash(HASH))).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aTokenFileMayBeginWithAByteOrderMark(Charset charset) throws IOException {
    Path file = Files.writeString(home.resolve("token"), "\ufeff" + TOKEN + "\r\n", charset);
    var tokens =
        new StaticTokenVerifier(
            Map.of("scraper", new Token(Role.METRICS, null, file.toString(), null)));

    assertThat(tokens.find(StaticTokenVerifier.hash(TOKEN))).isNotNull();
  }

  @Test
  void errorsNameTheKeyAndOmitTheToken() throws IOException {
    Path shortOne = Files.writeString(home.resolve("short"), "hunter2");

    assertRefused(
        "bob", new Token(Role.VIEWER, TOKEN, null, null), "tokens.bob.hash must be the SHA-256");
    assertRefused("bob", new Token(Role.VIEWER, null, null, null), "tokens.bob must have either");
    assertRefused("bob", new Token(Role.VIEWER, HASH, "x", null), "tokens.bob must have either");
    assertRefused(
        "bob", new Token(null, HASH, null, null), "tokens.bob.role must be one of metrics,");
    assertRefused("b b", new Token(Role.VIEWER, HASH, null, null), "must have a name of up to 64");
    assertRefused(
        "bob",
        new Token(Role.VIEWER, null, shortOne.toString(), null),
        "at least 20 letters, digits");
    assertRefused(
        "bob",
        new Token(Role.VIEWER, null, home.resolve("gone").toString(), null),
        "gone cannot be read: NoSuchFileException");
  }

  private static void assertRefused(String name, Token token, String message) {
    assertThatThrownBy(() -> new StaticTokenVerifier(Map.of(name, token)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("highwater.access.tokens." + name)
        .hasMessageContaining(message)
        .hasMessageNotContainingAny(TOKEN, "hunter2");
  }

  @Test
  void rejectsATokenSharedByTwoNames() {
    assertThatThrownBy(
            () ->
                new StaticTokenVerifier(
                    Map.of(
                        "alice", new Token(Role.ADMIN, HASH, null, null),
                        "bob", new Token(Role.VIEWER, HASH, null, null))))
        .hasMessageContaining("tokens.bob must not have the same token as another name");
  }

  @Test
  void oidcRequiresAnIssuerUriAndARoleMapping() {
    assertOidcRefused("", List.of("ops"), "oidc.issuer must be set when");
    assertOidcRefused("login.example.com", List.of("ops"), "must be a URI like https://");
    assertOidcRefused("http://login.example.com", List.of("ops"), "must be a URI like https://");
    assertOidcRefused(
        "https://login.example.com", List.of(), "admins, operators or viewers must be set");
    assertThat(new AccessProperties(Map.of(), oidc("", List.of())).isConfigured()).isFalse();
  }

  private static void assertOidcRefused(String issuer, List<String> admins, String message) {
    assertThatThrownBy(() -> oidc(issuer, admins))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  static Oidc oidc(String issuer, List<String> admins) {
    return new Oidc(issuer, "", "roles", List.of(), List.of(), admins, null, Map.of());
  }
}
