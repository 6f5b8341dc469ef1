package synod.tools.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

final class QuotingTest {
  @ParameterizedTest
  @CsvFileSource(resources = "/quoting.txt", delimiter = '|', quoteCharacter = '~')
  void readsAWordOrShowsHowToQuoteIt(
      Quoting rules, String typed, String result, @Nullable String advice) {
    Quoting.Line line = rules.split(typed);

    assertEquals(
        List.of(result.replace("<n>", "\n").replace("<0>", "\0")),
        line.error().isPresent() ? List.of("refused") : line.words());
    assertEquals(advice, line.error().or(line::note).map(QuotingTest::advice).orElse(null));
  }

  private static String advice(Quoting.Remark remark) {
    return remark.withExample().split(", write ", 2)[1];
  }

  @ParameterizedTest
  @EnumSource
  void adviceAndQuotedOutputCanBeTypedBack(Quoting rules) {
    Random random = new Random(1);
    String alphabet = "\\\\''\"\" \n\0\007nx0aM{$ü";
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(9), 0, alphabet.length())
          .forEach(index -> text.append(alphabet.charAt(index)));
      String raw = RawText.encode(text.toString());
      Quoting.Line line = rules.split(text.toString());

      line.error()
          .or(line::note)
          .ifPresent(remark -> assertReads(remark.asTyped(), advice(remark), rules));
      assertReads(raw, RawText.quote(raw), rules);
      assertReads(raw, RawText.displayAsWord(raw), rules);
    }
  }

  private static void assertReads(String raw, String typed, Quoting rules) {

    assertEquals(
        new Quoting.Line(List.of(raw), Optional.empty(), Optional.empty()),
        rules.split(typed),
        typed);
  }
}
