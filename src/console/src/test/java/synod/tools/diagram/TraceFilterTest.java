package synod.tools.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;
import synod.store.log.CommandId;

class TraceFilterTest {
  private final List<Entry> entries = new ArrayList<>();

  private void sends(String id, MessageSummary said) {
    long place = entries.size();
    entries.add(new Entry(2, place, place, new Fact.Sent(id, 1, said)));
    entries.add(new Entry(1, place, place + 1, new Fact.Received(id, 2, said)));
  }

  private static MessageSummary submit(long session, long first, long last) {
    return new MessageSummary("submit", "gateway", "proposer", "", 0, "commands")
        .asking(List.of(new CommandId.Range(session, first, last)));
  }

  private static MessageSummary accept(long slot, CommandId.Range... commands) {
    return new MessageSummary("accept", "proposer", "acceptor", "7.1", slot, "accept")
        .asking(List.of(commands));
  }

  private List<String> about(long slot) {
    return TraceFilter.filter(entries, OptionalLong.of(slot), false).stream()
        .filter(entry -> entry.fact() instanceof Fact.Sent)
        .map(entry -> ((Fact.Sent) entry.fact()).id())
        .toList();
  }

  @Test
  void keepsTheSubmitsOfTheCommandsInTheSlot() {
    sends("first", submit(2, 5, 8));
    sends("not yet", submit(2, 9, 9));
    sends("another's", submit(3, 5, 8));
    sends("together", submit(4, 1, 1));
    sends("accept", accept(12, new CommandId.Range(2, 5, 8), new CommandId.Range(4, 1, 1)));
    sends("next", accept(13, new CommandId.Range(2, 9, 9)));
    sends("again", submit(2, 7, 9));

    assertEquals(List.of("first", "together", "accept", "again"), about(12));
    assertEquals(List.of("not yet", "next", "again"), about(13));
  }

  @Test
  void leavesOutTheOtherSlotOfARepeatedCommand() {
    sends("submit", submit(2, 5, 5));
    sends("accept", accept(12, new CommandId.Range(2, 5, 5)));
    sends("repeat", accept(13, new CommandId.Range(2, 5, 5)));

    assertEquals(List.of("submit", "accept"), about(12));
  }

  @Test
  void keepsNoSubmitForANoOp() {
    sends("submit", submit(2, 5, 5));
    sends("accept", accept(12));

    assertEquals(List.of("accept"), about(12));
  }
}
