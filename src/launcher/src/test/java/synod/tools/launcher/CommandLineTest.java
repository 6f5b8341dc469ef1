package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.console.shell.Options.WrongUse;

final class CommandLineTest {
  private static CommandLine parse(String typed) throws WrongUse {
    return CommandLine.parse(List.of(typed.split(" ", -1)), "synod");
  }

  @Test
  void takesEachLineOfTheLastRelease() throws IOException, WrongUse {
    Path file = Path.of("src/launcher/src/test/resources/released-lines.tsv");
    for (String typed : Files.readAllLines(file).stream().skip(1).toList()) {
      CommandLine line = CommandLine.parse(List.of(typed.split("\t", -1)), "synod");

      assertNotEquals("help", line.command(), typed);
    }
  }

  @ParameterizedTest
  @MethodSource("synod.tools.launcher.CommandLine#commands")
  void aRequestForHelpBecomesTheCommandHelp(String command) throws WrongUse {
    for (String request : List.of(" --help", " 1 --help", " --help 1", " 1 -h", " 1 --x -h 1")) {
      CommandLine line = parse(command + request);

      assertEquals("help", line.command(), request);
      assertEquals(List.of(command), line.options().operands());
    }
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      textBlock =
          """
          status --jsno,            did you mean '--json'
          status \u2013json,        column 8 has U+2013 (en dash)
          kill\u00a01,              column 5 has U+00A0 (no-break space)
          stauts,                   did you mean 'status'
          get a,                    synod exec 'get a'
          -p 1 set a 1,             synod -p 1 exec 'set a 1'
          --endpoints=a:1 get a,    there is no command '--endpoints'
          -p 1 --scan,              there is no option '--scan'
          exec help flushall,       quote its words
          exec flushdb 3,           quote its words
          exec del user:1,          quote its words
          exec db:7001 flushall,    follows --url
          export file -n 3,         there is no option '-n'
          environment,              there is no command
          kill 1 2,                 unexpected argument: '2'
          restart 1 --rolling,      --rolling does not go with
          clean --yes=no,           --yes takes no value
          stop -h db.example,       there is no option '-h'
          status -h db --jsno,      did you mean '--json'
          import a:1 --finish,      also needs --follow
          recover --to --dry-run,   --to needs a value
          exec -a secret ping,      there is no option '-a'
          """)
  void aRefusalNamesWhatWorks(String typed, String advice) {
    String message = assertThrows(WrongUse.class, () -> parse(typed)).getMessage();

    assertTrue(message.contains(advice), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-a hunter2 get k",
        "get k -a hunter2",
        "-p 1 --pass hunter2 get k",
        "--password=hunter2 get k",
        "--user root:hunter2 get k",
        "exec -a hunter2 ping",
        "status --password=hunter2"
      })
  void aRefusalRepeatsNoPasswordOfAnotherTool(String typed) {
    String message = assertThrows(WrongUse.class, () -> parse(typed)).getMessage();

    assertFalse(message.contains("hunter2"), message);
  }
}
