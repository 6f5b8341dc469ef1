package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables have the arguments of Maven, and the property that Maven makes of them. */
final class MavenConsoleTest {
  private static List<String> arguments(String typed, String line) throws Refused {
    Properties system = new Properties();
    system.setProperty(
        "sun.java.command", "org.codehaus.plexus.classworlds.launcher.Launcher " + typed);
    system.setProperty("console", line);
    return List.of(MavenConsole.arguments(system));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "-q -Dconsole=put k '${user.name}' | put k 'root'",
        "-D console=del a${env.EMPTY} -q   | del a",
        "--define=console=del a ${env.EMPTY} | ^del a ^",
        "-Dconsole=${line} -Dline=get k    | get k",
      })
  void refusesALineThatMavenHasChanged(String typed, String line) {
    assertEquals(
        Refused.WRONG_USE, assertThrows(Refused.class, () -> arguments(typed, line)).exitCode());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "-q -Dconsole=put 'my key' 1        | put 'my key' 1",
        "-Dconsole=put k $$5 -q             | put k $$5",
        "-Dconsole=put k ${unknown}         | put k ${unknown}",
        "-Dconsole=get k -Dother=${user.dir} | get k",
      })
  void passesOnALineThatIsAsItWasTyped(String typed, String line) throws Refused {
    assertEquals(List.of("exec", line), arguments(typed, line));
  }
}
