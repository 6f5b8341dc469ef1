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
        "requirepass x;;cluster = a | 4",
        "cluster = a@b              | 2",
        "store.data = \"C:\\synod\" | 2",
        "cluster = \"a;log {}       | 2",
        "log {;max-slots = 1        | 3",
        "log {} }                   | 2",
        "replicas = [;cluster = a   | 3",
        "listen.host = [fd01::1]    | 2",
        "listen.host = [::1]        | 2",
        "cluster = a:b              | 2",
        "cluster =                  | 2",
      })
  void aSyntaxErrorHasItsLineAndNothingFromTheFile(String lines, int line) {
    assertEquals(
        "(text):"
            + line
            + ": this line or an earlier one is not valid HOCON; write KEY = VALUE, and put a text"
            + " with special characters in \"\"",
        refusal(lines.replace(';', '\n')));
  }

  @Test
  void aVariableWithoutAValueHasItsLine() {
    assertEquals(
        "(text):2: a ${...} has no value in the file or the environment",
        refusal("clients.rescue = ${NOT_SET}"));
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
