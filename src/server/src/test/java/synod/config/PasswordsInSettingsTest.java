package synod.config;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.Awkward;

/** No mistake in the configuration shows a password, or removes it without a word. */
final class PasswordsInSettingsTest {
  private static final String ONE =
      "replicas = [{ id = 1, host = localhost, artery-port = 1, link-port = 3, client-port = 2 }]\n";

  @TempDir Path directory = Path.of("");

  private static String refusal(String lines) {
    return assertThrows(BadSettings.class, () -> Settings.parse(ONE + lines, Map.of()))
        .getMessage();
  }

  /** All that a replica prints about a configuration, valid or not. */
  private static String output(String lines) {
    try {
      Settings settings = Settings.parse(ONE + lines, Map.of());
      return settings.describe() + settings.warnings() + settings.server().password();
    } catch (BadSettings e) {
      return e.getMessage();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "requirepass %s",
        "requirepass \"%s\"\ncluster = a",
        "masterauth %s\n",
        "user default on >%s",
        "clients.requirepass %s",
        "clients.requirepass = %s",
        "clients.rescue: %s\n",
        "clients { requirepass = %s }",
        "clients.requirepass = \"%s",
        "clients.requirepass = \"%s\" \"\ncluster = a",
        "clients.requirepass = [%s]",
        "clients.requirepass == %s",
        "clients.requirepass\n\"%s\"",
        "clients:\n  requirepass: %s",
        "clients.monitor = true requirepass %s",
        "clients.monitor = { requirepass = \"%s\" }",
        "store.data = \"\"\"/srv\nclients.requirepass = %s\n\"\"\"",
        "replicas = [\nclients.requirepass = %s",
        "replicas = [\"redis://:%s@localhost\"]",
        "replicas = ${replicas} [{ id = 2, host = \"app:%s@localhost\" }]",
      })
  void noOutputRepeatsAPassword(String form) {
    for (String between : "| |=|:|.|,|@|!|$|+|\\|#|{|}|[|]|/|'|,Zq7=|${Zq7}|{Zq7=1}".split("\\|")) {
      String lines = form.replace("%s", "Zq7" + between + "Zq7");

      String output = output(lines);

      assertFalse(output.contains("Zq7"), () -> lines + "\n" + output);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "requirepass x;;cluster = a              | 2: a key needs = and a value",
        "window 8;# window 8;log {}              | 2: a key needs = and a value",
        "a = 10,000;# 1000;;b = 1000             | 2: a number has no commas",
        "a = 1,5 s;log {}                        | 2: a number has no commas",
        "b = 1000;log { a = 10,000 }             | 3: a number has no commas",
        "cluster = a@b;b = 1                     | 2: a text with a character such as @",
        "store.data = \"C:\\synod\";b = 1        | 2: a backslash in",
        "store.data = \"C:\\users\";b = 1        | 2: a backslash in",
        "store.data =;\"C:\\synod\"              | 3: a backslash in",
        "cluster = \"a;log {}                    | 2: a \" is not closed",
        "b = 1;cluster = a\"                     | 3: a \" is not closed",
        "cluster = \"\"\"a;log {};b = 1          | 2: a \"\"\" is not closed",
        "log {;a = ${A;};b = 1                   | 3: a ${ is not closed",
        "replicas =;{ id = 1 };{ id = 2 };]      | 4: a { or [ has no key, or a list lacks its [",
        "log {;a = \"}\" # };ring {;};b = 1      | 2: a { is not closed",
        "replicas = [;{ id = 1;{ id = 2 };]      | 3: a { is not closed",
        "replicas = [;{ id = 1 };{ id = 2;]      | 4: a { is not closed",
        "replicas = [;{ id = 1 };cluster = a     | 2: a [ is not closed",
        "log {} };b = 1                          | 2: there is one } too many",
        "listen.host = [fd01::1]                 | 2: an IPv6 address",
        "listen.host = [::1]                     | 2: an IPv6 address",
        "cluster = a:b;b = 1                     | 2: text follows a value",
        "cluster =                               | 2: a value is missing",
        "cluster =;;b = 1                        | 2: a value is missing",
        "log {;a =;}                             | 3: a value is missing",
        "cluster =;log { a = 1 }                 | 2: a value is missing",
        "log..a = 1                              | 2: a key is missing, or has an empty part",
        "include other.conf                      | 2: write include",
        "clients.rescue = ${NOT_SET}             | 2: ${NOT_SET} has no value",
        "cluster = shop-${NOT_SET}               | 2: ${NOT_SET} has no value",
        "clients.rescue = a${NOT_SET}            | 2: a ${...} has no value",
        "clients.rescue =;a${NOT_SET}            | 3: a ${...} has no value",
      })
  void aSyntaxErrorHasItsLineAndItsCause(String lines, String expected) {
    String refusal = refusal(lines.replace(';', '\n'));

    assertTrue(refusal.startsWith("(text):" + expected), refusal);
  }

  @Test
  void aSyntaxErrorOfAnIncludedFileHasTheLineOfThatFile() throws IOException {
    Path other = Files.writeString(directory.resolve("other.conf"), "\r\nlog {\r\na = 1\r\n");
    Path file = Files.writeString(directory.resolve("synod.conf"), ONE + "include \"other.conf\"");

    assertRefused(file, other + ":2: a { is not closed");
  }

  @Test
  void noErrorSteersTheTerminal() {
    for (String name : Awkward.TEXTS) {
      Awkward.assertHarmless(
          output("\"\"\"" + name + "\"\"\" = 1\ncluster = \"\"\"" + name + " \"\"\""));
      Awkward.assertHarmless(output("store.data = \"\"\"" + name + "\"\"\""));
    }
  }

  // ---------------------------------------------------------------- null

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clients { \"requirepass\": null }",
        "clients.requirepass = x, clients.requirepass = null",
        "clients.requirepass = null, clients.requirepass = ${?NOT_SET}",
        "tls.certificates = null",
        "tls.clients = null",
        "insecure = null",
        "store.sync = null",
      })
  void nullDoesNotTakeAProtectionAway(String line) {
    assertTrue(refusal(line).contains("= null"), line);
  }

  @Test
  void nullIsHarmlessWhereItOpensNothing() throws BadSettings {
    String text = ONE + "clients { requirepass = null, rescue = null }";

    Settings settings = Settings.parse(text, Map.of(Settings.PASSWORD, "x"));

    assertEquals("x", settings.server().password().orElseThrow().value());
    assertEquals(List.of(), settings.warnings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "clients.requirepass = x, clients = null | clients = null gives all its keys their"
            + " defaults: the file sets no password",
        "tls = null         | tls = null gives all its keys their defaults: nothing is encrypted",
        "requirepass = null | requirepass = null is no key, and sets nothing",
      })
  void anyOtherNullIsReported(String line, String warning) throws BadSettings {
    assertEquals(List.of("(text):2: " + warning), Settings.parse(ONE + line, Map.of()).warnings());
  }

  // ---------------------------------------------------------------- other sources

  @Test
  void theEnvironmentIsReadAsItIsMeant() throws BadSettings {
    Settings settings =
        Settings.parse(
            ONE,
            Map.of(
                Settings.PASSWORD, "\n", Settings.BOOTSTRAP, "False\r\n", Settings.JOIN, "true\n"));

    assertEquals(List.of("SYNOD_REQUIREPASS is empty: it sets no password"), settings.warnings());
    assertFalse(settings.store().bootstraps());
    assertTrue(settings.store().joins());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"secret.conf\"", "\"secret\"", "required(file(\"DIR/secret.conf\"))"})
  void anIncludedFileIsCheckedAsWell(String include) throws IOException, BadSettings {
    String text = "# the password\nclients.requirepass = x\n";
    Path secret = directory.resolve("secret.conf");
    Path file =
        Files.writeString(
            directory.resolve("synod.conf"),
            ONE + "include " + include.replace("DIR", directory.toString().replace('\\', '/')));

    Files.writeString(secret, "\ufeff" + text.replace("\n", "\r\n"));
    assertEquals("x", Settings.load(file, Map.of()).server().password().orElseThrow().value());
    Files.writeString(secret, text, UTF_16BE);
    assertRefused(file, secret + " is in UTF-16");
    Files.writeString(secret, text.replace('\n', '\r'));
    assertRefused(file, secret + " ends its lines with CR alone");
    Files.writeString(secret, text.replaceFirst("\n", "\r"));
    assertRefused(file, secret + " ends its lines with CR alone");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"none.conf\"", "\"none\"", "file(\"none.conf\")"})
  void aMissingFileThatIsRequiredIsNamed(String include) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("synod.conf"), ONE + "include required(" + include + ")");

    assertRefused(file, file + ": cannot read none");
  }

  private static void assertRefused(Path file, String start) {
    BadSettings bad = assertThrows(BadSettings.class, () -> Settings.load(file, Map.of()));
    assertTrue(bad.getMessage().startsWith(start), bad::getMessage);
  }
}
