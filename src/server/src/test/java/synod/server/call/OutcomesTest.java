package synod.server.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.commands.Reply;
import synod.gateway.ChangeOutcome;

final class OutcomesTest {
  @ParameterizedTest
  @CsvSource({
    "SILENT, TRYAGAIN",
    "BEHIND, TRYAGAIN",
    "NOT_COMPARED, TRYAGAIN",
    "ELSEWHERE, ELSEWHERE",
    "NO_QUORUM, ERR",
    "CONFLICT, ERR"
  })
  void aChangeThatIsNotDoneTellsWhetherARepeatMayHelp(ChangeOutcome.Cause cause, String code) {
    Reply reply = Outcomes.ofChange(new ChangeOutcome.NotDone(cause, "why"), Reply.OK);

    assertEquals(new Reply.Failure(code + " why"), reply);
  }
}
