package synod.tools.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import synod.fixtures.Awkward;
import synod.system.TextLines;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.RawText;

final class ScriptEncodingTest extends ConsoleFixture {
  private boolean run(FakeReplica replica, InputStream script) throws IOException {
    return new Script(commands(replica.address(1)), screen, false).run(script);
  }

  @Test
  void runsAScriptHoweverItWasSaved() throws IOException {
    List<List<String>> expected =
        List.of(List.of("SET", "a", RawText.encode("Grüße")), List.of("SET", "b", "2"));
    for (Named<byte[]> file : Awkward.files("put a Grüße\n\n# Maß\nput b 2\n")) {
      try (FakeReplica replica = new FakeReplica(request -> "+OK\r\n")) {
        assertTrue(run(replica, new ByteArrayInputStream(file.getPayload())), file::getName);

        assertEquals(expected, replica.requests(), file::getName);
      }
    }
  }

  @Test
  void runsNoLineOfAShortScriptInAnotherEncoding() throws IOException {
    byte[] script = "put a 1\nauth Grüße\n".getBytes(ISO_8859_1);
    try (FakeReplica replica = new FakeReplica(request -> "+OK\r\n")) {

      assertFalse(run(replica, new ByteArrayInputStream(script)));

      assertEquals(List.of(), replica.requests());
      assertTrue(output().matches("error: .* not in UTF-8.* No line has run"), output());
      assertFalse(output().contains("Gr"), output());
    }
  }

  @Test
  void aLongScriptInAnotherEncodingSaysHowFarItHasRun() throws IOException {
    byte[] script = ("put a 1\n".repeat(1500) + "put b Grüße\nput c 1\n").getBytes(ISO_8859_1);
    try (FakeReplica replica = new FakeReplica(request -> "+OK\r\n")) {

      assertFalse(run(replica, new ByteArrayInputStream(script)));

      assertEquals(Set.of(List.of("SET", "a", "1")), Set.copyOf(replica.requests()));
      String end = "No line after line " + replica.requests().size() + " has run";
      assertTrue(output().endsWith(end), this::output);
    }
  }

  @Test
  void aProgramOnAPipeGetsItsAnswerBeforeItSendsMore() throws IOException {
    try (PipedOutputStream program = new PipedOutputStream();
        PipedInputStream pipe = new PipedInputStream(program)) {
      program.write("get a\r\n".getBytes(UTF_8));
      TextLines script = new TextLines(pipe);
      assertEquals(Optional.of("get a"), script.next());

      program.write("get ä\n".getBytes(ISO_8859_1));

      assertThrows(TextLines.NotText.class, script::next);
    }
  }

  @Test
  void runsNoCommandLineWithALetterThatJavaCouldNotDecode() throws IOException {
    try (FakeReplica replica = new FakeReplica(request -> "+OK\r\n")) {
      var locations = new Commands.Locations(Launcher.NONE, Path.of("target"));
      ClusterClient client = new ClusterClient(List.of(replica.address(1)));

      int code =
          new ConsoleSession(client, screen, locations, NO_TRANSFERS)
              .run("exec", List.of("put a 1", "put b Gr\ufffde"));

      assertEquals(1, code);
      assertEquals(List.of(), replica.requests());
    }
  }
}
