package synod.commands.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.NOW;
import static synod.store.StateMachineFixture.bytes;
import static synod.store.StateMachineFixture.shown;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.commands.dump.DumpedStream.Consumer;
import synod.commands.dump.DumpedStream.Group;
import synod.commands.dump.PayloadsTest.Sample;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;
import synod.paxos.Batch;
import synod.paxos.time.TimeOfDay;
import synod.store.StateMachineFixture;
import synod.store.log.Command;

/** {@code DUMP} and {@code RESTORE} of streams: formats, times, limits and damage. */
class StreamPayloadsTest {
  private static final int DAMAGED_COPIES = Integer.getInteger("payloads.damaged", 1000);
  private static final Consumer OWNER = new Consumer(bytes("c"), 0, 0);
  private static final Past PAST = new Past(id(9), id(0), 9);

  private final StateMachineFixture state = new StateMachineFixture();

  /** The time of day of each {@code RESTORE}. */
  private long day = NOW;

  private int level = Level.NEWEST;

  private String call(String request) {
    return shown(state.call(request));
  }

  private String restore(Bytes payload) {
    List<Bytes> call = List.of(bytes("restore"), bytes("k"), bytes("0"), payload, bytes("replace"));
    return shown(state.applyAt(level, day, new Command.Call(call, LIMITS)));
  }

  private String restore(Past past, StreamEntry... entries) {
    return restore(Payload.write(new DumpedStream(List.of(entries), past, List.of())));
  }

  private String restore(Group... groups) {
    return restore(Payload.write(new DumpedStream(List.of(), PAST, List.of(groups))));
  }

  private Bytes dump() {
    return ((Reply.Bulk) state.call("dump k")).bytes();
  }

  private static EntryId id(long ms) {
    return new EntryId(ms, 0);
  }

  private static StreamEntry entry(long ms) {
    return new StreamEntry(id(ms), List.of(bytes("f"), bytes("v")));
  }

  private static Pending pending(long ms) {
    return new Pending(id(ms), OWNER.name(), 0, 1);
  }

  private static Group group(List<Consumer> consumers, Pending... pending) {
    return new Group(bytes("g"), new Position(id(9), 9), consumers, List.of(pending));
  }

  private static List<Sample> samples(String kind) throws IOException {
    List<Sample> all = PayloadsTest.read("/redis/stream-payloads.txt");
    return all.stream().filter(sample -> sample.command().equals(kind)).toList();
  }

  @Test
  void readsWhatServersWrite() throws IOException {
    List<Integer> types = new ArrayList<>();
    for (Sample sample : samples("queue")) {
      types.add((int) sample.payload().array()[0]);

      assertEquals("OK", restore(sample.payload()), sample.server());
      assertEquals("[[1-5 [f a]] [3-0 [g -7 h x]]]", call("xrange k - +"));
      assertEquals("[[1-5 c 400000 3] [2-0 d 0 1]]", call("xpending k g - + 9"));
      assertEquals("0", call("xgroup createconsumer k g idle"));
      assertEquals("4-1", call("xadd k 4-* f v"));
    }
    assertEquals(List.of(15, 19, 21, 26, 27), types);
  }

  @Test
  void anOlderLevelNamesWhatOnlyNewerServersHave() throws IOException {
    level = Level.REDIS_8 - 1;

    assertTrue(restore(samples("IDMP").get(0).payload()).contains("idempotent producers"));
    assertTrue(restore(samples("XNACK").get(0).payload()).contains("released by XNACK"));
  }

  @Test
  void keepsReleasedEntriesAndDropsProducers() throws IOException {
    assertEquals("OK", restore(samples("IDMP").get(0).payload()));
    assertEquals("OK", restore(samples("XNACK").get(0).payload()));
    String pending = call("xpending k g - + 9");

    assertTrue(pending.contains(" -1 "), pending);
    assertEquals("OK", restore(dump()));
    assertEquals(pending, call("xpending k g - + 9"));
  }

  @Test
  void aPayloadHasTimesOfDayAndTheStateTimesOfTheLog() {
    day = 1_700_000_000_000L;

    restore(group(List.of(OWNER), pending(1).at(day - 70), pending(2).at(Long.MAX_VALUE)));
    state.apply(new Batch(NOW + 5, day + 1005, Bytes.EMPTY));

    assertEquals("[[1-0 c 75 1] [2-0 c 5 1]]", call("xpending k g - + 9"));
    assertEquals(
        List.of(pending(1).at(day + 930), pending(2).at(day + 1000)),
        ((DumpedStream) Payload.read(dump(), 100)).groups().get(0).pending());
  }

  @Test
  void onlyConsumersNeedTheTimeOfDay() {
    day = TimeOfDay.UNKNOWN;
    assertEquals("OK", restore(group(List.of())));
    Bytes before = dump();

    assertTrue(restore(group(List.of(OWNER))).contains("clocks do not agree"));
    assertEquals(before, dump());
  }

  @Test
  void refusesPartsThatDoNotFitTogether() {
    assertEquals("OK", restore(PAST, entry(1), entry(9)));
    List<String> replies =
        List.of(
            restore(PAST, entry(0)),
            restore(PAST, entry(2), entry(2)),
            restore(PAST, entry(2), entry(1)),
            restore(PAST, entry(10)),
            restore(PAST, new StreamEntry(id(1), List.of())),
            restore(new Past(id(9), id(10), 9)),
            restore(new Past(id(9), id(0), 0), entry(1)),
            restore(new Past(id(9), id(0), -1)),
            restore(group(List.of()), group(List.of())),
            restore(group(List.of(OWNER, OWNER))),
            restore(group(List.of(), pending(1))),
            restore(group(List.of(OWNER), pending(0))),
            restore(group(List.of(OWNER), pending(1), pending(1))),
            restore(new Group(bytes("g"), new Position(id(1), -2), List.of(), List.of())));

    assertEquals(Collections.nCopies(replies.size(), "ERR Bad data format"), replies);
    assertEquals("2", call("xlen k"));
  }

  @Test
  void keepsTheLimitsOfTheCommands() {
    restore(PAST, entry(1));
    Bytes argument = bytes("x".repeat(100_000));
    Pending[] many =
        LongStream.range(1, 100_001).mapToObj(StreamPayloadsTest::pending).toArray(Pending[]::new);

    assertTrue(
        restore(PAST, new StreamEntry(id(1), Collections.nCopies(84, argument)))
            .contains("commands.max-reply"));
    assertTrue(
        restore(group(List.of(new Consumer(argument, 0, 0))))
            .contains("at most 1000 bytes (clients.max-key)"));
    assertTrue(restore(group(List.of(OWNER), many)).contains("copy it in parts"));
    assertEquals("1", call("xlen k"));
  }

  /** 100 MB in a payload of 110 KB. */
  @Test
  void aNameThatEntriesShareCountsForEachOfThem() {
    List<Bytes> fields = List.of(bytes("x".repeat(100_000)), Bytes.EMPTY);
    Output out = new Output();
    out.putByte(StreamReader.WITH_COUNTERS);
    out.putLength(1);
    out.putString(Bytes.of(new byte[16]));
    out.putString(
        StreamNode.write(
            LongStream.range(0, 1000).mapToObj(ms -> new StreamEntry(id(ms), fields)).toList()));

    assertTrue(restore(PayloadsTest.payload(out.bytes(0))).contains("copy it in parts"));
  }

  @Test
  @Tag("slow")
  void aDamagedPayloadIsRefusedOrGivesASoundStream() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    call("xadd n maxlen 0 * f v");
    call("xsetid n 9999999");
    int taken = 0;
    for (Sample sample : samples("queue")) {
      for (int copy = 0; copy < DAMAGED_COPIES; copy++) {
        byte[] value = Arrays.copyOf(sample.payload().array(), sample.payload().size() - 10);
        for (int i = random.nextInt(3); i >= 0; i--) {
          int change = random.nextBoolean() ? random.nextInt(256) : random.nextInt(-2, 3);
          value[random.nextInt(1, value.length)] += (byte) change;
        }
        String reply = restore(PayloadsTest.payload(value));
        assertFalse(reply.contains("a fault of Synod"), () -> Arrays.toString(value));
        if (reply.equals("OK")) {
          assertSound();
          taken++;
        }
      }
    }
    assertTrue(taken > DAMAGED_COPIES / 4 && taken < 3 * DAMAGED_COPIES, taken + " were taken");
    assertTrue(state.machine().audit().isConsistent());
  }

  /** When all that it shows is removed, it is as small as the empty stream {@code n}. */
  private void assertSound() {
    Bytes payload = dump();
    DumpedStream stream = (DumpedStream) Payload.read(payload, 100_000);
    assertEquals(String.valueOf(stream.entries().size()), call("xtrim k maxlen 0"));
    assertEquals("0", call("xlen k"));
    for (Group group : stream.groups()) {
      for (Pending pending : group.pending()) {
        Bytes id = bytes(pending.id().toString());
        assertEquals("1", shown(state.call(List.of(bytes("xack"), bytes("k"), group.name(), id))));
      }
      state.call(List.of(bytes("xgroup"), bytes("destroy"), bytes("k"), group.name()));
    }
    long more = Long.parseLong(call("memory usage k")) - Long.parseLong(call("memory usage n"));
    assertTrue(more >= 0 && more <= 2, () -> more + " bytes are more than a longer id needs");
    assertEquals("OK", restore(payload));
    assertEquals(payload, dump());
  }
}
