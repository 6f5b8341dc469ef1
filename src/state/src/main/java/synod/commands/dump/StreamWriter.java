package synod.commands.dump;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.dump.DumpedStream.Consumer;
import synod.commands.dump.DumpedStream.Group;
import synod.commands.stream.ConsumerGroup.Pending;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;

/**
 * Writes a stream as Redis 7.0 does. {@link StreamReader} describes the format.
 *
 * <p>That format has one time for each consumer, so its inactive time becomes its idle time. Redis
 * 8.8.0 encodes a field or value of exactly 16,378 or 2,097,146 bytes in a new way, and cannot read
 * such a stream in this format. Synod reads both forms.
 *
 * @param hasReleased only the format of Redis 8.8 holds pending entries without a consumer
 */
record StreamWriter(Output out, boolean hasReleased) {
  /** The settings of Redis for idempotent producers, 100 s and 100 entries; none; two counters. */
  private static final List<Integer> NO_PRODUCERS = List.of(100, 100, 0, 0, 0);

  /** Redis keeps the nodes as they come, and copies a whole node to change one entry. */
  private static final int NODE_BYTES = 4096;

  void write(DumpedStream stream) {
    List<StreamEntry> entries = stream.entries();
    out.putByte(hasReleased ? StreamReader.WITH_RELEASED : StreamReader.WITH_COUNTERS);
    putNodes(entries);
    out.putLength(entries.size());
    putId(stream.past().last());
    putId(entries.isEmpty() ? EntryId.ZERO : entries.get(0).id());
    putId(stream.past().lastDeleted());
    out.putLength(stream.past().added());
    out.putLength(stream.groups().size());
    stream.groups().forEach(this::putGroup);
    if (hasReleased) {
      NO_PRODUCERS.forEach(out::putLength);
    }
  }

  private void putNodes(List<StreamEntry> entries) {
    List<List<StreamEntry>> nodes = new ArrayList<>();
    int room = 0;
    for (StreamEntry entry : entries) {
      if (entry.replyBytes() > room) {
        nodes.add(new ArrayList<>());
        room = NODE_BYTES;
      }
      nodes.getLast().add(entry);
      room -= entry.replyBytes();
    }
    out.putLength(nodes.size());
    for (List<StreamEntry> node : nodes) {
      out.putLength(2L * Long.BYTES);
      putRawId(node.get(0).id());
      out.putString(StreamNode.write(node));
    }
  }

  private void putGroup(Group group) {
    out.putString(group.name());
    putId(group.position().delivered());
    out.putLength(group.position().read());
    Map<Bytes, List<EntryId>> owned = new TreeMap<>();
    List<EntryId> released = new ArrayList<>();
    out.putLength(group.pending().size());
    for (Pending pending : group.pending()) {
      putRawId(pending.id());
      out.putNumber(pending.isReleased() ? 0 : pending.deliveredAt(), Long.BYTES);
      out.putLength(pending.deliveries());
      if (pending.isReleased()) {
        released.add(pending.id());
      } else {
        owned.computeIfAbsent(pending.consumer(), name -> new ArrayList<>()).add(pending.id());
      }
    }
    out.putLength(group.consumers().size());
    for (Consumer consumer : group.consumers()) {
      out.putString(consumer.name());
      out.putNumber(consumer.seenAt(), Long.BYTES);
      if (hasReleased) {
        out.putNumber(Math.max(-1, consumer.activeAt()), Long.BYTES);
      }
      putRawIds(owned.getOrDefault(consumer.name(), List.of()));
    }
    if (hasReleased) {
      putRawIds(released);
    }
  }

  private void putRawIds(List<EntryId> ids) {
    out.putLength(ids.size());
    ids.forEach(this::putRawId);
  }

  private void putId(EntryId id) {
    out.putLength(id.ms());
    out.putLength(id.sequence());
  }

  private void putRawId(EntryId id) {
    out.putNumber(Long.reverseBytes(id.ms()), Long.BYTES);
    out.putNumber(Long.reverseBytes(id.sequence()), Long.BYTES);
  }
}
