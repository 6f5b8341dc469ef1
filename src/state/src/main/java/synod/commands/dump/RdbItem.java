package synod.commands.dump;

import java.util.List;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.stream.ConsumerGroup.Position;
import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;
import synod.commands.stream.StreamValue.Past;

/** A record of an RDB file. All times are ms since 1970. */
public sealed interface RdbItem {
  /** A fact about the server that wrote the file, such as {@code redis-ver}. */
  record Aux(Bytes name, Bytes value) implements RdbItem {}

  /** The text of a library of functions. */
  record Library(Bytes code) implements RdbItem {}

  /** Data that belongs to no key, and that Synod has no place for. */
  record Skipped(String what) implements RdbItem {}

  /**
   * A key. {@link RdbReader#readValue} gives its value.
   *
   * @param type in the words of {@code TYPE}
   */
  record Key(int database, Bytes name, String type, OptionalLong expiresAt) implements RdbItem {}

  /** The last record. A checksum is right, if there is one. */
  record End(boolean hasChecksum) implements RdbItem {}

  /**
   * A part of a value. A stream has its {@link Entries}, its {@link Counters}, and then for each
   * {@link Group} the {@link Delivery} of all pending entries, each {@link Member} with the ids
   * that it {@link Owns}, the {@link Released} ids, and the {@link EndOfGroup}. In a file, ids
   * ascend in each list but that of the released ones.
   */
  sealed interface Part {}

  /** A string, or some elements of a list, set, sorted set or hash. */
  record Elements(Dumped piece) implements Part {}

  /** An element was too long to be read. The other parts are not the whole value. */
  record TooLong() implements Part {}

  /** The key has a property that Synod cannot keep. This part comes before all others. */
  record Foreign(ForeignProperty property) implements Part {}

  /** Some entries of a stream. */
  record Entries(List<StreamEntry> entries) implements Part {}

  /** The last id of a stream, and its counters. */
  record Counters(Past past) implements Part {}

  /** A consumer group. */
  record Group(Bytes name, Position position) implements Part {}

  /** A pending entry of the last group. */
  record Delivery(EntryId id, long time, long count) implements Part {}

  /** A consumer of the last group, with the times of {@link DumpedStream.Consumer}. */
  record Member(Bytes name, long seenAt, long activeAt) implements Part {}

  /** A pending entry of the last consumer. */
  record Owns(EntryId id) implements Part {}

  /** A pending entry of the last group that has no consumer. */
  record Released(EntryId id) implements Part {}

  /** The last group has no more parts. */
  record EndOfGroup() implements Part {}

  /**
   * Receives the parts of a value.
   *
   * @param <E> ends the reading
   */
  interface Parts<E extends Exception> {
    void accept(Part part) throws E;
  }
}
