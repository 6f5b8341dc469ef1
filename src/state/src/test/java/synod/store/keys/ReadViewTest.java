package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import synod.commands.Reply;
import synod.store.StateMachineFixture;

class ReadViewTest {
  private final StateMachineFixture state = new StateMachineFixture();

  @Test
  void eachReadHasItsOwnDatabaseAndTime() {
    state.call("set key value px 1000");
    long now = state.machine().time();

    assertEquals(new Reply.Int(400), read("pttl key", 0, now + 600));
    assertEquals(new Reply.Int(-2), read("pttl key", 1, now));
    assertEquals(Reply.NEEDS_SLOT, read("pttl key", 0, now + 2000));
    assertEquals(new Reply.Int(1000), read("pttl key", 0, now));
  }

  @Test
  void aReadSeesTheSlotsSinceTheLastOne() {
    state.call("set key value");
    assertEquals(Reply.text("value"), read("get key", 0, 0));

    state.call("swapdb 0 1");

    assertEquals(Reply.NIL, read("get key", 0, 0));
  }

  @Test
  void aWriteThatIsTriedAsAReadLeavesNothingForTheNextOne() {
    state.call("set key value");

    read("del key", 0, 0);

    assertEquals(new Reply.Int(1), read("dbsize", 0, 0));
  }

  private Reply read(String request, int database, long time) {
    Query query = Query.of(StateMachineFixture.argumentsOf(request));
    return state.machine().read(query, StateMachineFixture.LIMITS.in(database), time);
  }
}
