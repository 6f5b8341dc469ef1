package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.tables.LongValue.PAGE;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

/** A small change of a long string copies a page of it, whoever keeps the old value. */
class LongStringsTest {
  private static final CallLimits LIMITS = new CallLimits(1000, 16 << 20, true);
  private static final int LENGTH = 4 << 20;

  /** A page or two, the list of all pages, and a leaf. */
  private static final long FEW_PAGES = 4 * PAGE;

  private final StateMachineFixture state = new StateMachineFixture();
  private final Tables tables = state.store.tables();
  private final Random random = new Random(1);

  static Stream<String> smallChanges() {
    return Stream.of(
        "setbit s 20000000 1",
        "setrange s 3000000 text",
        "append s text",
        "bitfield s incrby u8 #99999 1",
        "pexpire s 9000");
  }

  @AfterEach
  void theDigestIsThatOfTheRecords() {
    assertTrue(state.machine().audit().isConsistent());
  }

  private static Command call(String request, byte[]... more) {
    List<Bytes> arguments = new ArrayList<>(argumentsOf(request));
    Stream.of(more).map(Bytes::of).forEach(arguments::add);
    return new Command.Call(arguments, LIMITS);
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private void setLong(String key) {
    state.apply(call("set " + key, bytes(LENGTH)));
    IntStream.range(0, 60).forEach(acknowledgement -> state.apply(call("ping")));
  }

  private Optional<Bytes> record(Tables of) {
    return of.get(Table.DATA, Bytes.utf8("s"));
  }

  @ParameterizedTest
  @MethodSource("smallChanges")
  void aFrozenStateKeepsThePagesThatChangeAndCountsThem(String change) {
    setLong("s");
    Optional<Bytes> before = record(tables);
    Tables frozen = tables.freeze();
    long unshared = tables.unshared();

    state.apply(call(change));

    long kept = ObjectSizes.of(tables, frozen).bytes() - ObjectSizes.of(tables).bytes();
    long counted = tables.unshared() - unshared;
    assertTrue(kept < FEW_PAGES && counted < FEW_PAGES, kept + " are kept, " + counted + " count");
    assertEquals(before, record(frozen));
  }

  @ParameterizedTest
  @ValueSource(strings = {"del s", "set s short", "bitop not s s"})
  void aFrozenStateCountsAValueThatOnlyItHas(String change) {
    setLong("s");
    tables.freeze();
    long unshared = tables.unshared();

    state.apply(call("setbit s 0 1"));
    state.apply(call(change));
    state.apply(call(change));

    assertEquals(LENGTH, tables.unshared() - unshared, FEW_PAGES);
  }

  @ParameterizedTest
  @MethodSource("smallChanges")
  @Tag("slow")
  void aSnapshotKeepsUpWithChangesOfEachLongString(String change) {
    List<String> keys = List.of("a", "b", "s");
    keys.forEach(this::setLong);
    Optional<Bytes> before = record(tables);
    Tables copy = new Tables();

    try (FrozenLeaves leaves = tables.leaves(keys.size() * FEW_PAGES)) {
      keys.forEach(key -> state.apply(call(change.replace(" s ", " " + key + " "))));
      leaves.forEach(copy::put);
      assertEquals(0, leaves.backlog());
    }

    assertEquals(before, record(copy));
  }

  @Test
  void aPageThatChangesAgainAndAgainCountsOnce() {
    setLong("s");

    try (FrozenLeaves leaves = tables.leaves()) {
      IntStream.range(0, 100).forEach(i -> state.apply(call("setbit s " + i + " 1")));

      assertTrue(leaves.backlog() < FEW_PAGES, leaves.backlog() + " bytes");
    }
  }

  @Test
  void aSnapshotOutlastsAFlushButNotTheNewKeysAfterIt() {
    List.of("a", "b", "s").forEach(this::setLong);

    try (FrozenLeaves leaves = tables.leaves(LENGTH + LENGTH / 2)) {
      state.apply(call("setbit a 0 1"), call("flushall"));
      assertTrue(leaves.backlog() < FEW_PAGES, leaves.backlog() + " bytes");
      setLong("c");
      assertEquals(LENGTH, leaves.backlog(), 2 * FEW_PAGES);
      setLong("d");

      assertThrows(FrozenLeaves.Overtaken.class, leaves::next);
    }
  }

  @Test
  void aSnapshotIsGivenUpOnceManyPagesHaveChanged() {
    setLong("s");

    try (FrozenLeaves leaves = tables.leaves(LENGTH / 8)) {
      for (int page = 0; page < LENGTH / PAGE / 4; page++) {
        state.apply(call("setrange s " + page * PAGE + " x"));
      }

      assertThrows(FrozenLeaves.Overtaken.class, leaves::next);
    }
  }

  @ParameterizedTest
  @MethodSource("smallChanges")
  @ValueSource(strings = {"rename s t", "copy s t", "del s", "scan 0", "ttl s"})
  @Tag("slow")
  void aSlotAllocatesNoCopyOfTheValue(String request) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long allocated = 0;
    for (int run = 0; run < 2; run++) { // the first one loads classes
      setLong("s");
      long before = threads.getCurrentThreadAllocatedBytes();
      state.apply(
          call(request), new Command.Transaction(List.of(), List.of(argumentsOf(request)), LIMITS));
      allocated = threads.getCurrentThreadAllocatedBytes() - before;
    }

    assertTrue(allocated < LENGTH / 8, allocated + " bytes");
  }

  /** Offsets and lengths lie around the ends of pages, and the header changes its size. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aStringKeepsItsBytesThroughAnyChanges(int seed) {
    random.setSeed(seed);
    byte[] expected = {};
    state.apply(call("set s", expected));
    for (int slot = 0; slot < 150; slot++) {
      List<Command> commands = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        expected = addChange(expected, commands);
      }

      state.apply(commands.toArray(Command[]::new));

      assertEquals(Reply.of(Optional.of(Bytes.of(expected))), state.call("get s"), "slot " + slot);
      if (random.nextInt(5) == 0) { // as a snapshot loads it
        tables.set(Table.DATA, Bytes.utf8("s"), record(tables), null);
      }
    }
  }

  /** Returns the value after the change. */
  private byte[] addChange(byte[] value, List<Command> commands) {
    byte[] part = bytes(1 + nearAPage() % (2 * PAGE));
    int choice = random.nextInt(6);
    int offset = choice == 1 ? value.length : nearAPage();
    commands.add(
        switch (choice) {
          case 0 -> call("set s", part);
          case 1 -> call("append s", part);
          case 2 -> call(random.nextBoolean() ? "pexpire s 9000" : "persist s");
          default -> call("setrange s " + offset, part);
        });
    if (choice == 0 || choice == 2) {
      return choice == 0 ? part : value;
    }
    byte[] next = Arrays.copyOf(value, Math.max(value.length, offset + part.length));
    System.arraycopy(part, 0, next, offset, part.length);
    return next;
  }

  private int nearAPage() {
    return Math.max(0, random.nextInt(5) * PAGE - random.nextInt(40) + 2);
  }
}
