package synod.tools.console.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.commands.CommandError;
import synod.commands.RefusalCode;
import synod.tools.console.remote.RespReply;

class RefusedDataTest {
  @Test
  void eachCodeIsKnownByItsErrorAndNotTakenForAnother() {
    for (RefusalCode code : RefusedData.CODES) {
      assertEquals(Optional.of(code), codeOf(code.beginning() + "12"));
    }
  }

  @Test
  void aPayloadIsTooLargeWhicheverLimitItExceeds() {
    String error = RefusalCode.PAYLOAD_STEPS.error().text();

    assertEquals(Optional.of(RefusalCode.PAYLOAD_MEMORY), codeOf(error));
  }

  @Test
  void anotherErrorIsNone() {
    assertEquals(Optional.empty(), codeOf(CommandError.syntax().text()));
  }

  private static Optional<RefusalCode> codeOf(String error) {
    return RefusedData.codeOf(new RespReply.Failure(error));
  }
}
