package synod.tools.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import synod.fixtures.Awkward;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;

final class ScriptInputTest extends ConsoleFixture {
  @Test
  void readsAScriptHoweverItWasSaved() throws IOException, ConsoleCommand.Failed {
    for (Named<byte[]> file : Awkward.files("put a Grüße\n\nget a\n")) {
      ScriptInput script = new ScriptInput(new ByteArrayInputStream(file.getPayload()));

      assertEquals(List.of("put a Grüße", "", "get a"), script.next(), file::getName);
      assertEquals(List.of(), script.next(), file::getName);
    }
  }

  @Test
  void runsNoLineOfAScriptInAnotherEncoding() throws IOException {
    byte[] script = ("put a 1\n".repeat(5000) + "put b Grüße\n").getBytes(ISO_8859_1);
    try (FakeReplica replica = new FakeReplica(request -> "+OK\r\n")) {

      assertFalse(
          new Script(commands(replica.address(1)), screen, false)
              .run(new ByteArrayInputStream(script)));

      assertEquals(List.of(), replica.requests());
      assertTrue(output().matches("error: line 5001 .*Latin-1.* No line has run"), output());
    }
  }

  @Test
  void aProgramOnAPipeGetsItsAnswerBeforeItSendsMore() throws IOException, ConsoleCommand.Failed {
    try (PipedOutputStream program = new PipedOutputStream();
        PipedInputStream pipe = new PipedInputStream(program)) {
      program.write("get a\r\n".getBytes(UTF_8));
      ScriptInput script = new ScriptInput(pipe);
      assertEquals(List.of("get a"), script.next());

      program.write("get ä\n".getBytes(ISO_8859_1));

      String message = assertThrows(ConsoleCommand.Failed.class, script::next).getMessage();
      assertTrue(message.matches("line 2 .* No line after line 1 has run"), message);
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
