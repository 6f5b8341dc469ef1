package synod.tools.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.console.shell.Options.WrongUse;

final class SyntaxTest {
  private static List<String> words(String line) {
    return line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          KEY VALUE,                 k --help,              k --help,   ''
          KEY [--all],               --all,                 --all,      ''
          KEY [--all],               --all --all,           --all,      --all[]
          KEY [BY],                  a -5,                  a -5,       ''
          FILE [--to FILE],          --to=--x -,            -,          --to[--x]
          DIR [--key KEY],           --key --help d,        d,          --key[--help]
          [on|off],                  ON,                    ON,         ''
          set (NAME VALUE)...,       set a -x b 2,          set a -x b 2, ''
          [N...] [--no-wait] | --r,  1 --no-wait 2,         1 2,        --no-wait[]
          """)
  void tellsOperandsFromOptions(String synopsis, String line, String operands, String options)
      throws WrongUse {
    Options parsed = new Syntax("U", synopsis).parse(words(line));

    assertEquals(words(operands), parsed.operands());
    assertEquals(
        words(options), parsed.names().stream().map(name -> name + parsed.all(name)).toList());
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      textBlock =
          """
          [--json],            --jsno,    there is no option '--jsno' (did you mean '--json'?); usage: U
          FILE,                -x,        there is no option '-x'; usage: U
          [--yes],             --yes=no,  --yes takes no value; usage: U
          [--to DIR] [--dry],  --to --dry, --to needs a value; usage: U
          [N],                 1 2,       unexpected argument: '2'; usage: U
          [finish],            finsh,     'finsh' is unknown here (did you mean 'finish'?); usage: U
          [A B],               1,         usage: U
          (NAME VALUE)...,     a 1 b,     usage: U
          [--a | --b],         --a --b,   --a and --b do not go together; usage: U
          [--a [--b]],         --b,       this also needs --a; usage: U
          [N] | --rolling,     1 --rolling, --rolling does not go with these arguments; usage: U
          """)
  void namesTheCauseOfARefusal(String synopsis, String line, String message) {
    Syntax syntax = new Syntax("U", synopsis);

    assertEquals(
        message, assertThrows(WrongUse.class, () -> syntax.parse(words(line))).getMessage());
  }

  @ParameterizedTest
  @CsvSource({
    "FILE, --help, true",
    "N, 1 -h, true",
    "KEY VALUE, --help, true",
    "KEY VALUE, k v --help, true",
    "[--to DIR], --to --help, true",
    "KEY VALUE, k --help, false",
    "KEY, -h, false",
    "[-h HOST], -h there, false"
  })
  void aWordForHelpIsDataOnlyWhereDataMayStand(String synopsis, String line, boolean asks) {
    assertEquals(asks, new Syntax("U", synopsis).asksForHelp(words(line)));
  }

  @Test
  void completesKeywordsAndTheOptionsThatAreLeft() {
    Syntax syntax = new Syntax("U", "open | close ID [--all] [--yes]");

    assertEquals(words("open close --all --yes"), syntax.next(List.of()));
    assertEquals(words("ID --yes"), syntax.next(words("close --all")));
    assertEquals(List.of(), syntax.next(words("open")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[A", "A]", "(A]", "A... B"})
  void refusesABrokenSynopsis(String synopsis) {
    assertThrows(IllegalArgumentException.class, () -> new Syntax("U", synopsis));
  }

  @Test
  void aRandomLineIsRefusedOrLosesNoWord() throws WrongUse {
    Random random = new Random(38);
    for (String command : HelpTable.topics()) {
      String parameters = HelpTable.parameters(command);
      Syntax syntax = new Syntax("U", parameters);
      String[] pool = (parameters + " - -- -1 --= -h x").strip().split("[\\[\\]()|. ]+", -1);
      for (int i = 0; i < 200; i++) {
        List<String> line =
            random.ints(random.nextInt(5), 0, pool.length).mapToObj(at -> pool[at]).toList();
        if (syntax.accepts(line)) {
          assertEquals(sorted(line), sorted(wordsOf(syntax.parse(line))), command + " " + line);
        }
      }
    }
  }

  private static List<String> wordsOf(Options options) {
    List<String> all = new ArrayList<>(options.operands());
    for (String name : options.names()) {
      options.all(name).forEach(value -> all.addAll(words(name + " " + value)));
    }
    return all;
  }

  private static List<String> sorted(List<String> words) {
    return words.stream().filter(word -> !word.isEmpty()).sorted().toList();
  }
}
