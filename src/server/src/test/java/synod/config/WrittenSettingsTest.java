package synod.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings as people, editors and other systems write them. */
final class WrittenSettingsTest {
  private static final String ONE =
      "replicas = [{ id = 1, host = localhost, artery-port = 1, link-port = 3, client-port = 2 }]\n";

  @TempDir Path directory = Path.of("");

  private static Settings with(String line) throws BadSettings {
    return Settings.parse(ONE + line, Map.of());
  }

  private static String refusal(String line) {
    return assertThrows(BadSettings.class, () -> with(line)).getMessage();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "proposer.window = \"16\"        | 16",
        "proposer.window = 16.0          | 16",
        "clients.monitor = \"true\"         | true",
        "clients.monitor = on               | true",
        "store.sync = No                 | false",
        "tls.clients = Mutual            | Mutual",
        "clients.max-memory = 64\u00a0MiB   | 64 MiB",
        "clients.max-memory = 64\u202fMiB   | 64 MiB",
        "clients.max-memory = \" 64 MiB \"  | 64 MiB",
        "clients.max-memory = 64 MB         | 62500 KiB",
        "clients.max-memory = 64MB          | 62500 KiB",
        "clients.max-memory = 64MiB         | 64 MiB",
        "clients.max-memory = 64 mib        | 64 MiB",
        "clients.max-memory = 1GIB          | 1 GiB",
        "clients.max-memory = 64mi          | 64 MiB",
        "clients.max-memory = 64 Mebibytes  | 64 MiB",
        "clients.max-key = 10 kB            | 10000 B",
        "liveness.tick = 50 MS              | 50 ms",
        "clients.idle-timeout = 20 Seconds  | 20 s",
        "clients.idle-timeout = 0.250 s     | 250 ms",
        "commands.max-steps = 2.5e+07       | 25000000",
        "clients.max-memory = 64m           | 64 MiB",
        "clients.max-memory = 64M           | 64 MiB",
        "clients.max-memory = 1.5 GiB       | 1536 MiB",
        "clients.idle-timeout = 2 m         | 120 s",
        "clients.idle-timeout = 0.5s        | 500 ms",
        "insecure = False                | false",
        "store.max-memory = 50\u00a0%    | 50 %",
        "liveness.tick = 20\u2009ms      | 20 ms",
        "cluster = \"shop \"             | shop",
      })
  void aValueHasSeveralForms(String line, String effect) throws BadSettings {
    String key = line.substring(0, line.indexOf(' '));

    assertEquals(effect, with(line).effective().get(key));
  }

  /** HOCON would read a bare number as bytes or milliseconds. */
  @ParameterizedTest
  @CsvSource({
    "clients.max-memory = 67108864, a size from 64 KiB to 4 GiB",
    "store.max-memory = 67108864, a size such as 2 GiB",
    "clients.idle-timeout = 300, a time from 0 s to 24 d",
    "clients.idle-timeout = NaN s, a time from 0 s to 24 d",
    "clients.idle-timeout = 2mb, a time from 0 s to 24 d",
    "commands.max-steps = 2.000.000, a whole number",
    "proposer.window = 1.5, a whole number",
  })
  void aUnitIsNotGuessed(String line, String allowed) {
    String refusal = refusal(line);

    assertTrue(refusal.startsWith("(text):2: " + line.split(" ", -1)[0]), refusal);
    assertTrue(refusal.contains(allowed) && !refusal.contains("ambiguous"), refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "clients.max-connections | 20.000     | 20000    | 20",
        "clients.max-connections | \"20.000\" | 20000    | 20",
        "clients.idle-timeout    | 1.500 s    | 1500 s   | 1.5 s",
        "clients.idle-timeout    | 30.000ms   | 30000 ms | 30 ms",
        "store.max-memory        | 1.024 MiB  | 1024 MiB | 1.0240 MiB",
        "clients.max-memory      | 512mb      | 512 MiB  | 512 MB",
        "clients.max-memory      | 512 Mb     | 512 MiB  | 512 MB",
        "clients.max-key         | 8KB        | 8 KiB    | 8 kB",
        "store.max-memory        | 2gb        | 2 GiB    | 2 GB",
        "backup.max-bytes        | 1.5gb      | 1.5 GiB  | 1.5 GB",
      })
  void aValueWithTwoMeaningsIsRefusedWithBothSpellings(
      String key, String value, String one, String other) throws BadSettings {
    String refusal = refusal(key + " = " + value);

    assertTrue(refusal.startsWith("(text):2: " + key), refusal);
    assertTrue(refusal.contains(value), refusal);
    assertTrue(refusal.contains(" is ambiguous: write " + one + " or " + other + ";"), refusal);
    assertNotEquals(with(key + " = " + one).effective(), with(key + " = " + other).effective());
  }

  /** Prints the settings that a file gives in the environment of its process. */
  static final class PrintSettings {
    public static void main(String[] file) throws BadSettings {
      System.out.println(Settings.load(Path.of(file[0]), System.getenv()).describe());
    }
  }

  /** HOCON reads the environment of the process. */
  @Test
  void numbersAndSwitchesComeFromTheEnvironment() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("synod.conf"),
            ONE.replace("client-port = 2", "client-port = ${PORT}") + "insecure = ${OPEN}\n");
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            PrintSettings.class.getName(),
            file.toString());
    builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_"));
    builder.environment().putAll(Map.of("PORT", "7001", "OPEN", "true"));
    Process process = builder.redirectErrorStream(true).start();

    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, process.waitFor(), output);
    assertTrue(output.contains("replicas[0].client-port = 7001\n"), output);
    assertTrue(output.contains("insecure = true\n"), output);
  }

  // ---------------------------------------------------------------- passwords and directories

  private static String password(String line) throws BadSettings {
    return with(line).server().password().orElseThrow().value();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clients.requirepass = \"s3cret#word\"",
        "clients.requirepass = \"s3cret#word\" # of the shop",
        "clients { requirepass = \"s3cret#word\"#of the shop\n }",
      })
  void aPasswordInQuotesIsWhole(String line) throws BadSettings {
    assertEquals("s3cret#word", password(line));
  }

  @Test
  void aCommentBehindAPasswordIsNoPartOfIt() throws BadSettings {
    assertEquals("s3cret", password("clients.requirepass = s3cret # word"));
    assertEquals("s3cret", password("clients.requirepass = s3cret# word"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clients.requirepass = s3cret#word",
        "clients.requirepass = s3cret//word",
        "clients { requirepass : s3cret#word\n }",
        "clients.rescue=s3cret#word",
        "store.data = /srv//synod",
      })
  void aTextThatAnUnseenCommentCutsIsRefused(String line) {
    String refusal = refusal(line);

    assertTrue(refusal.startsWith("(text):2: "), refusal);
    assertTrue(refusal.contains("ends at a # or //, which begins a comment"), refusal);
    assertFalse(refusal.contains("s3cret"), refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "clients.requirepass = 's3cret'           | includes the quotes around it",
        "clients.requirepass = \u201cs3cret\u201d | includes the quotes around it",
        "store.data = '/srv/synod'             | includes the quotes around it",
        "store.data = ~/synod                  | begins with a directory named ~",
      })
  void aTextThatSaysSomethingElseThanItSeemsIsReported(String line, String warning)
      throws BadSettings {
    List<String> warnings = with(line).warnings();

    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.get(0).contains(warning), warnings::toString);
    assertFalse(warnings.get(0).contains("s3cret"), warnings::toString);
  }

  @Test
  void aBackslashThatBecameATabIsNoDirectory() {
    assertTrue(refusal("store.data = \"C:\\temp\"").contains("allowed: a directory"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3cret\n", "s3cret\r\n", "\ufeffs3cret", "s3cret"})
  void aPasswordOfTheEnvironmentMayComeFromAFile(String value) throws BadSettings {
    Settings settings = Settings.parse(ONE, Map.of(Settings.PASSWORD, value));

    assertEquals("s3cret", settings.server().password().orElseThrow().value());
  }

  /** Java reads another letter instead, and nobody could log in. */
  @Test
  void aPasswordThatTheLocaleCannotReadIsRefused() {
    Map<String, String> environment = Map.of(Settings.PASSWORD, "Z\ufffd\ufffdrich");

    BadSettings bad = assertThrows(BadSettings.class, () -> Settings.parse(ONE, environment));

    assertTrue(bad.getMessage().startsWith("SYNOD_REQUIREPASS holds a letter"), bad::getMessage);
  }

  // ---------------------------------------------------------------- files

  private Path file(String text, Charset charset) throws IOException {
    return Files.write(directory.resolve("synod.conf"), text.getBytes(charset));
  }

  /** The launcher, the replicas, and the command that makes certificates. */
  private static void assertEveryReaderAccepts(Path file) throws BadSettings {
    assertEquals("localhost", Settings.load(file, Map.of()).replicas().get(0).host());
    assertEquals("localhost", Settings.loadReplicas(file).get(0).host());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# Z\u00fcrich\n%s",
        "{\n%s}\n",
        "{\r\n\t%s\r\n}",
        "%s# the last line has no end",
      })
  void aFileHasSeveralForms(String form) throws Exception {
    String text = String.format(Locale.ROOT, form, ONE);

    assertEveryReaderAccepts(file(text, StandardCharsets.ISO_8859_1));
    assertEveryReaderAccepts(file(text, StandardCharsets.UTF_8));
    assertEveryReaderAccepts(file("\ufeff" + text, StandardCharsets.UTF_8));
  }

  @Test
  void certificatesAreMadeForHostsThatNeedThem() throws Exception {
    Path file = file("{" + ONE.replace("localhost", "node-1") + "}", StandardCharsets.UTF_8);

    assertThrows(BadSettings.class, () -> Settings.load(file, Map.of()));
    assertEquals("node-1", Settings.loadReplicas(file).get(0).host());
  }

  private static void assertRefused(Path file, String why) {
    BadSettings bad = assertThrows(BadSettings.class, () -> Settings.load(file, Map.of()));
    assertEquals(file + why, bad.getMessage());
  }

  @Test
  void aFileThatCannotBeReadIsNamedOnce() {
    assertRefused(directory.resolve("none.conf"), " does not exist");
    assertRefused(directory, " is no file that this user may read");
  }

  @Test
  void anotherEncodingIsNamed() throws IOException {
    for (Charset charset : List.of(StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
      assertRefused(file(ONE, charset), " is in UTF-16, or is no text: save it in UTF-8");
    }
    assertRefused(
        file(("# the shop\n" + ONE).replace('\n', '\r'), StandardCharsets.UTF_8),
        " ends its lines with CR alone: save it with LF, or with CR LF");
    assertRefused(
        file(ONE + "clients.requirepass = Z\u00fcrich\n", StandardCharsets.ISO_8859_1),
        ":2: clients.requirepass holds a letter in another encoding; allowed: text in UTF-8");
  }
}
