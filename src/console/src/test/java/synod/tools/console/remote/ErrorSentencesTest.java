package synod.tools.console.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.acl.Denial;
import synod.commands.CommandError;
import synod.commands.RefusalCode;

class ErrorSentencesTest {
  @Test
  void eachCodeIsKnownByItsErrorAndNotTakenForAnother() {
    for (RefusalCode code : ErrorSentences.OF_DATA) {
      assertEquals(Optional.of(code), codeOf(code.beginning() + "12"));
    }
  }

  @Test
  void aPayloadIsTooLargeWhicheverLimitItExceeds() {
    String error = RefusalCode.PAYLOAD_STEPS.error().text();

    assertEquals(Optional.of(RefusalCode.PAYLOAD_MEMORY), codeOf(error));
  }

  @Test
  void tellsTheDenialsOfAReplicaApart() {
    for (Denial.Reason reason : Denial.Reason.values()) {
      var failure = new RespReply.Failure("NOPERM " + new Denial(reason, "app", "x").text());

      assertEquals(reason == Denial.Reason.COMMAND, ErrorSentences.deniesCommand(failure));
      assertEquals(reason == Denial.Reason.KEY, ErrorSentences.deniesKey(failure));
    }
  }

  @Test
  void onlyOneRefusalMeansThatTheStoreIsFull() {
    for (RefusalCode code : RefusalCode.values()) {
      var failure = new RespReply.Failure(code.beginning());

      assertEquals(code == RefusalCode.NO_ROOM, ErrorSentences.isFull(failure));
    }
  }

  @Test
  void anotherErrorIsNone() {
    assertEquals(Optional.empty(), codeOf(CommandError.syntax().text()));
  }

  private static Optional<RefusalCode> codeOf(String error) {
    return ErrorSentences.refusedData(new RespReply.Failure(error));
  }
}
