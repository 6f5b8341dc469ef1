package synod.store.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

class OutcomeTest {
  private static NotDone refusal(Cause cause) {
    return NotDone.of(cause, 1000, 2000);
  }

  @Test
  void eachCauseHasItsCodeAndSentence() throws IOException {
    List<String> errors =
        Stream.of(Cause.values()).map(cause -> cause + ": " + refusal(cause).error()).toList();

    assertEquals(Files.readAllLines(Path.of("src/state/src/test/resources/refusals.txt")), errors);
  }

  @Test
  void onlyBusyIsTemporary() {
    for (Cause cause : Cause.values()) {
      NotDone refusal = refusal(cause);
      assertEquals(
          refusal.error().equals("BUSY " + refusal.sentence()), refusal.isTemporary(), cause::name);
    }
  }

  @Test
  void aReasonHasEveryCodeButErr() {
    for (Cause cause : Cause.values()) {
      NotDone refusal = refusal(cause);
      assertEquals(refusal.error().replaceFirst("^ERR ", ""), refusal.reason());
    }
  }
}
