package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CompiledScripts;
import synod.commands.Database.Cursors;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.Tables;

/** A read in pages lasts until its client has taken the reply, and only one page is counted. */
final class PagedReadTest {
  private static final int VALUE = 90_000;

  @Test
  void itKeepsNoCopyOfALargeValue() {
    SlotFixture slots = new SlotFixture(Level.NEWEST);
    slots.call("setrange a " + (VALUE - 1) + " x");
    slots.call("copy a b");
    slots.commit();
    Tables frozen = slots.tables.freeze();
    Keyspace keys =
        Keyspace.readOnly(
            frozen,
            new Keyspace.Helpers(new ExpiryIndex(frozen), new CompiledScripts(), Cursors.NONE),
            StateMachineFixture.LIMITS,
            new Keyspace.Reading(1, 0, () -> 0, true));

    Reply reply = Calls.read(new Arguments(StateMachineFixture.argumentsOf("mget a b")), keys);

    assertEquals(VALUE, ((Reply.Bulk) ((Reply.Array) reply).items().get(1)).bytes().size());
    assertTrue(keys.budget().needed() < VALUE, () -> keys.budget().needed() + " bytes");
  }
}
