package synod.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.heap.Account.ANSWERS;
import static synod.heap.Account.COMMANDS;
import static synod.heap.Account.FROZEN;
import static synod.heap.Account.INPUT;
import static synod.heap.Account.MESSAGES;
import static synod.heap.Account.REPLIES;
import static synod.heap.Account.REQUESTS;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;

final class AccountsTest {
  private static final long MIB = 1 << 20;

  private long planned = 16 * MIB;
  private final Accounts accounts = new Accounts(() -> planned);
  private final Deque<Runnable> loop = new ArrayDeque<>();
  private final List<String> events = new ArrayList<>();

  private final class Client implements ClientMemory.Owner {
    final ClientMemory share = accounts.newClient();
    final String name;
    boolean isStalled;
    long frozen;
    Runnable onResume = () -> {};

    Client(String name, Account account, long bytes) {
      this.name = name;
      share.belongTo(this);
      share.add(account, bytes);
    }

    @Override
    public void resume() {
      events.add(name + " goes on");
      onResume.run();
    }

    @Override
    public boolean isStalled() {
      return isStalled;
    }

    @Override
    public long frozenBytes() {
      return frozen;
    }

    @Override
    public void evict() {
      events.add(name + " pays for " + share.mostlyIn().label());
    }
  }

  @BeforeEach
  void serve() {
    accounts.serve(loop::add, 48 * MIB);
  }

  private void assertEvents(String... expected) {
    while (!loop.isEmpty()) {
      loop.remove().run();
    }
    assertEquals(List.of(expected), events);
    events.clear();
  }

  @Test
  void anAccountBorrowsWhatOthersDoNotUseAndLeavesThemAReserve() {
    new Client("a", INPUT, 13 * MIB);

    assertTrue(accounts.hasCapacity(INPUT, MIB - 1));
    assertFalse(accounts.hasCapacity(INPUT, MIB + 1));
    assertTrue(accounts.hasCapacity(REPLIES, 5 * MIB));
    new Client("b", REPLIES, MIB);
    assertFalse(accounts.hasCapacity(INPUT, 1));
    assertTrue(accounts.hasCapacity(REPLIES, MIB));
    assertFalse(accounts.hasCapacity(REPLIES, MIB + 1));
    assertEvents();
  }

  @Test
  void commandsBorrowNothing() {
    new Client("a", COMMANDS, 3 * MIB);

    assertFalse(accounts.hasCapacity(COMMANDS, 1));
  }

  @Test
  void theClientThatHoldsTheMostIsDisconnectedAndNoOther() {
    new Client("middle", REQUESTS, 5 * MIB);
    new Client("large", INPUT, 9 * MIB);
    assertEvents();

    new Client("last", REPLIES, 3 * MIB);

    assertEvents("large pays for input");
    assertEquals(8 * MIB, accounts.used());
  }

  @Test
  void anOperatorIsDisconnectedLast() {
    new Client("operator", REPLIES, 12 * MIB).share.evictLast(true);
    new Client("other", INPUT, 5 * MIB);

    assertEvents("other pays for input");
  }

  @Test
  void clientsReturnWhatTheStateNeeds() {
    new Client("a", INPUT, 9 * MIB);
    planned = 8 * MIB;

    accounts.sweep();

    assertEvents("a pays for input");
  }

  @Test
  void nobodyIsDisconnectedForWhatClosingCannotFree() {
    new Client("writer", COMMANDS, 17 * MIB);
    new Client("small", REQUESTS, MIB);

    assertEvents();
  }

  @Test
  void onlyAClientThatHoldsFarLessMayTakeMemoryFromAnother() {
    Client deaf = new Client("deaf", ANSWERS, 14 * MIB);
    Client worker = new Client("worker", ANSWERS, 0);

    assertFalse(deaf.share.mayTake(ANSWERS, 3000));
    assertFalse(worker.share.mayTake(ANSWERS, 8 * MIB));
    assertTrue(worker.share.mayTake(ANSWERS, 3 * MIB));
    worker.share.add(ANSWERS, 3 * MIB);
    assertEvents("deaf pays for answers");
  }

  @Test
  void stalledClientsAreDisconnectedOnlyWhileAnotherWaitsAndOnlyAsManyAsNeeded() {
    new Client("moving", REPLIES, 6 * MIB);
    new Client("small", REPLIES, 3 * MIB).isStalled = true;
    new Client("large", REPLIES, 5 * MIB).isStalled = true;
    accounts.sweep();
    assertEvents();

    assertFalse(new Client("next", REPLIES, 0).share.admitOrQueue(REPLIES, MIB));
    accounts.sweep();

    assertEvents("large pays for replies", "next goes on");
  }

  @Test
  void oneSweepFreesMemoryForAllThatWait() {
    List<String> names = List.of("a", "b", "c");
    new Client("moving", REPLIES, 5 * MIB);
    names.forEach(name -> new Client(name, REPLIES, 3 * MIB).isStalled = true);
    names.forEach(
        name -> assertFalse(new Client(name, REPLIES, 0).share.admitOrQueue(REPLIES, 2 * MIB)));

    accounts.sweep();

    assertEquals(8 * MIB, accounts.used(REPLIES));
  }

  @Test
  void equalStringsCountOnceUntilTheLastClientHasItsReply() {
    ClientMemory first = new Client("first", REPLIES, MIB).share;
    ClientMemory second = new Client("second", REPLIES, 0).share;
    Bytes copy = first.send(Bytes.of(new byte[(int) MIB]));

    assertSame(copy, second.send(Bytes.of(new byte[(int) MIB])));
    assertEquals(List.of(MIB, MIB), List.of(accounts.used(), second.held()));
    first.close();
    assertTrue(accounts.isSending(copy));
    second.endReply();
    assertEquals(0, accounts.used());
    assertFalse(accounts.isSending(copy));
  }

  @Test
  void clientsAreResumedInOrder() {
    Client running = new Client("running", COMMANDS, 3 * MIB);
    Client first = new Client("first", COMMANDS, 0);
    Client second = new Client("second", COMMANDS, 0);
    first.onResume =
        () -> {
          assertTrue(first.share.admitOrQueue(COMMANDS, 3 * MIB));
          first.share.add(COMMANDS, 3 * MIB);
        };
    assertFalse(first.share.admitOrQueue(COMMANDS, 3 * MIB));
    assertFalse(second.share.admitOrQueue(COMMANDS, 1));

    running.share.set(COMMANDS, 0);
    assertFalse(running.share.admitOrQueue(COMMANDS, 1));
    assertEvents("first goes on");

    first.share.close();
    assertEvents("second goes on", "running goes on");
  }

  @Test
  void aMessageCountsOnceUntilItsLastHolderLeavesIt() {
    SharedBytes content = new SharedBytes(MIB);
    List<SharedBytes> envelopes = List.of(content.within(100), content.within(100));
    List<ClientMemory> shares = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      shares.add(new Client("" + i, MESSAGES, 0).share);
      shares.get(i).join(envelopes.get(i % 2));
    }
    assertEquals(MIB + 200 + 1000 * 8, accounts.used());
    assertEquals(MIB + 100, shares.get(0).held());

    for (int i = 1; i < 1000; i++) {
      shares.get(i).leave(envelopes.get(i % 2));
    }
    assertEquals(MIB + 100 + 8, accounts.used());
    shares.get(0).leave(envelopes.get(0));
    assertEquals(0, accounts.used());
  }

  @Test
  void oldRecordsCountOnceAndTheOldestReadIsEnded() {
    Client oldest = new Client("oldest", FROZEN, 0);
    oldest.frozen = 12 * MIB;
    new Client("newer", FROZEN, 0).frozen = 10 * MIB;
    accounts.sweep();
    assertEvents();

    oldest.frozen = 17 * MIB;
    accounts.sweep();

    assertEvents("oldest pays for frozen");
    assertEquals(10 * MIB, accounts.used());
  }
}
