package synod.store.caches;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.StateMachineFixture;
import synod.store.events.SlotEvents;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.OfCaches;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.EvictionPolicy;
import synod.store.tables.Tables;

/** A state machine with a limit of memory. Like a gateway, it repeats deferred commands. */
public final class CacheFixture {
  final MemoryState store;
  final List<Batch> log = new ArrayList<>();
  final List<SlotEvents.KeyChange> evictions = new ArrayList<>();
  final List<SlotEvents.Notification> notifications = new ArrayList<>();
  private final KvStateMachine machine;
  private final int level;
  private long number = 1;
  private long now = StateMachineFixture.NOW;
  int deferrals;
  int maxEvictedInSlot;
  long peakMemory;

  public CacheFixture(long limit) {
    this(limit, Level.NEWEST);
  }

  CacheFixture(long limit, int level) {
    this(new Tables(), level);
    limitTo(limit);
  }

  /** A fixture that goes on with other tables, which were made from these. */
  CacheFixture continueWith(Tables tables) {
    CacheFixture next = new CacheFixture(tables, level);
    next.number = number;
    next.now = now;
    return next;
  }

  private CacheFixture(Tables tables, int level) {
    this.store = new MemoryState(tables);
    this.machine = KvStateMachine.open(store);
    this.level = level;
    machine.follow(
        new KvStateMachine.ApplyListener() {
          @Override
          public boolean wantsNotifications() {
            return true;
          }

          @Override
          public void applied(SlotEvents events) {
            int before = evictions.size();
            events.changes().stream()
                .filter(change -> change.event().equals("evicted"))
                .forEach(evictions::add);
            maxEvictedInSlot = Math.max(maxEvictedInSlot, evictions.size() - before);
            events.notifications().stream()
                .filter(notification -> notification.event().equals("evicted"))
                .forEach(notifications::add);
          }

          @Override
          public void skipped() {}
        });
  }

  public KvStateMachine machine() {
    return machine;
  }

  void limitTo(long limit) {
    limitTo(limit, 1L << 30);
  }

  void limitTo(long limit, long heap) {
    apply(new Command.Announce(new ReplicaId(1), new Command.Capacity(limit, heap, 1 << 26)));
  }

  public void advance(long ms) {
    now += ms;
  }

  static Command call(int database, String request) {
    return new Command.Call(argumentsOf(request), CallLimits.NONE.in(database));
  }

  public String addCache(int database, String prefix, long maxBytes) {
    return apply(new OfCaches.Add(database, Bytes.utf8(prefix), maxBytes));
  }

  String addCache(int database, String prefix, EvictionPolicy policy) {
    return apply(new OfCaches.Add(database, Bytes.utf8(prefix), 0, Optional.of(policy)));
  }

  String setPolicy(EvictionPolicy policy) {
    return apply(new OfCaches.SetPolicy(policy));
  }

  public String write(int database, String request) {
    return apply(call(database, request));
  }

  public String read(int database, String request) {
    return StateMachineFixture.shown(
        machine.read(argumentsOf(request), CallLimits.NONE.in(database)));
  }

  /** Sets so many keys, a hundred in each slot. {@code request} has a {@code #} for the number. */
  void writeAll(int database, String request, int count) {
    for (int from = 0; from < count; from += 100) {
      List<Command> commands =
          IntStream.range(from, Math.min(count, from + 100))
              .mapToObj(i -> call(database, request.replace("#", Integer.toString(i))))
              .toList();
      apply(commands).forEach(reply -> assertTrue(reply.matches("OK|\\d+"), reply));
    }
  }

  /** How many of so many numbered keys exist. */
  int count(int database, String prefix, int count) {
    return IntStream.range(0, count)
        .map(i -> Integer.parseInt(read(database, "exists " + prefix + i)))
        .sum();
  }

  /** Applies what the reporter has to say now. */
  public void report(ReadReporter reporter) {
    reporter.next(machine.caches(), machine::cacheEntry, now).ifPresent(this::apply);
  }

  String apply(Command command) {
    return apply(List.of(command)).get(0);
  }

  List<String> apply(List<Command> commands) {
    List<String> replies = new ArrayList<>();
    for (int slots = 0; replies.size() < commands.size(); slots++) {
      assertTrue(slots < 10_000, "a command is deferred for ever");
      for (CommandResult result : slot(commands.subList(replies.size(), commands.size()))) {
        if (result.wasDeferred()) {
          deferrals++;
        } else {
          replies.add(shown(AnswerCodec.decode(result.answer())));
          number++;
        }
      }
    }
    return replies;
  }

  private static String shown(Answer answer) {
    if (answer instanceof Answer.Replied replied) {
      return StateMachineFixture.shown(replied.reply());
    }
    return answer instanceof Answer.Refused refused ? refused.reason() : answer.toString();
  }

  private List<CommandResult> slot(List<Command> commands) {
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    for (int i = 0; i < commands.size(); i++) {
      CommandId id = new CommandId(StateMachineFixture.SESSION, number + i, number);
      payload.writeBytes(CommandCodec.encode(id, commands.get(i)).array());
    }
    Batch batch = new Batch(level, ++now, now, Bytes.of(payload.toByteArray()));
    log.add(batch);
    List<CommandResult> results = machine.apply(machine.applied() + 1, batch);
    peakMemory = Math.max(peakMemory, footprint());
    return results;
  }

  /** Applies empty slots while work is left, as the leader does. */
  void finishBacklog() {
    int slots = 0;
    do {
      assertTrue(slots++ < 10_000, "the backlog never ends");
      slot(List.of());
    } while (machine.hasBacklog());
  }

  long footprint() {
    return store.tables().footprint();
  }

  Cache onlyCache() {
    assertEquals(1, machine.caches().all().size());
    return machine.caches().all().get(0);
  }

  /** The checksums fit the records, and a restart would begin with the same caches. */
  void check() {
    assertTrue(machine.audit().isConsistent(), () -> machine.audit().toString());
    assertArrayEquals(
        machine.caches().encode().array(), Caches.read(store.tables()).encode().array());
  }
}
