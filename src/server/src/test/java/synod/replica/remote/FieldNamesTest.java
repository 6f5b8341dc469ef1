package synod.replica.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.fixtures.Samples;
import synod.paxos.Batch;
import synod.paxos.Message;

/**
 * The names of fields in messages that are sent as CBOR. A replica refuses a message with other
 * names. After a change here, increase the version in {@code transport.Greeting}, so that replicas
 * with other names refuse each other at once. A new message needs a new level instead, and must not
 * be sent to a replica without it.
 */
class FieldNamesTest {
  private static final String NAMES =
      """
      AskDisk question
      AskFigures\s
      AskGap next question
      AskReceipt question
      AskSuspicion round
      AskVotes ballot first last question
      Backlog isEmpty notifications publications slot
      Busy ballot
      Change epoch
      Coordinator initiator path path.chosen path.eligible path.promised path.reach \
      path.replica path.suspects round winner
      DiskIs applied incarnation incarnation.directory incarnation.number level question
      Fetch from
      FetchSnapshot offset snapshot snapshot.bytes snapshot.id snapshot.slot
      Gap from question
      HandOver ballot
      Hello as history history.earlier history.latest history.latest.directory \
      history.latest.number
      Learned batches batches.commands batches.level batches.run batches.run.opens \
      batches.run.stamper batches.time batches.timeOfDay chosen from
      Measured figures figures.isSettled figures.loop figures.loop.busyPercent \
      figures.loop.delayMicros figures.loop.stallMicros figures.peers \
      figures.peers.bytesPerSecond figures.peers.id figures.peers.isFull figures.peers.loss \
      figures.peers.loss.isHigh figures.peers.loss.perMille figures.peers.queuedBytes \
      figures.peers.roundTripMs figures.slotsPerSecond figures.syncMicros
      Met as incarnation incarnation.directory incarnation.number opinion
      Missing ballot question slots
      Nominate ballot probationMs why why.amount why.cause why.leaderMs why.successor \
      why.successorMs
      NotLeading promised
      Prepare ballot from
      Promise accepted accepted.ballot accepted.batch accepted.batch.commands \
      accepted.batch.level accepted.batch.run accepted.batch.run.opens \
      accepted.batch.run.stamper accepted.batch.time accepted.batch.timeOfDay accepted.slot ballot \
      chosen from next truncated
      Receipt isMoving question slot
      Rejected ballot promised
      Release ballot
      SnapshotOffer snapshot snapshot.bytes snapshot.id snapshot.slot
      SnapshotPiece bytes offset snapshot snapshot.bytes snapshot.id snapshot.slot
      Successor ballot
      Suspicion entry entry.chosen entry.eligible entry.promised entry.reach entry.replica \
      entry.suspects round
      Token forced initiator path path.chosen path.eligible path.promised path.reach \
      path.replica path.suspects round
      TokenAck initiator pathLength round
      Writing ballot
      """;

  private final ObjectMapper cbor = new CBORMapper();

  @Test
  void areThoseOfThisVersionOfTheProtocol() {
    StringBuilder found = new StringBuilder();
    Arrays.stream(Message.class.getPermittedSubclasses())
        .flatMap(group -> Arrays.stream(group.getPermittedSubclasses()))
        .filter(type -> !Message.Local.class.isAssignableFrom(type))
        .map(type -> names(Samples.of(type)))
        .filter(names -> !names.isEmpty())
        .sorted()
        .forEach(names -> found.append(names).append('\n'));

    assertEquals(NAMES, found.toString());
  }

  @Test
  void aBatchWithoutRunsHasTheNamesThatEarlierVersionsKnow() {
    var learned = new Message.Learned(1, List.of(new Batch(Level.RUNS - 1, 2, 3, Bytes.EMPTY)), 4);
    WireCodec codec = new WireCodec();

    assertEquals(
        "Learned batches batches.commands batches.level batches.time batches.timeOfDay chosen from",
        names(learned));
    assertEquals(learned, codec.decode(codec.encode(learned)));
  }

  /** Nothing for a message in the compact form, which has no names. */
  private String names(Message sample) {
    byte[] bytes = new WireCodec().encode(sample);
    if (bytes[0] > 0 && bytes[0] < 32) {
      return "";
    }
    try {
      JsonNode message = cbor.readTree(bytes);
      SortedSet<String> names = new TreeSet<>();
      collect("", message.get(1), names);
      return message.get(0).asText() + " " + String.join(" ", names);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static void collect(String path, JsonNode value, SortedSet<String> names) {
    if (value.isArray()) {
      value.forEach(item -> collect(path, item, names));
    }
    value
        .fieldNames()
        .forEachRemaining(name -> {
          names.add(path + name);
          collect(path + name + ".", value.get(name), names);
        });
  }
}
