package synod.store.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.CommandLimits;
import synod.commands.Databases;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.MalformedException;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SpacePressure;
import synod.store.log.Command.Transaction;
import synod.store.log.Command.Transaction.Watched;

/**
 * The encodings of commands that come as arguments, of changes of users, and of announcements.
 *
 * <pre>
 *   call          limits, arguments
 *   transaction   limits, count of watched keys (varint), then key and version (varint) of each,
 *                 count of calls (varint), then the arguments of each,
 *                 then the database (varint) of each watched key, unless all are 0
 *   limits        longest key (varint), longest value (varint), flags (1 byte)
 *   flags         1 if the state may grow, plus 2 if the name of a user follows, plus 4 if the
 *                 replica is in its reserve of memory, plus 8 if it is overfull, plus 16 if a
 *                 database other than 0 follows (varint), plus 32 if a number of databases
 *                 other than 16 follows (varint), plus 64 if a grant follows
 *   grant         generation, steps, heap (varints), answer
 *   arguments         count (varint), then each argument
 *   change of a user   name, rules before, rules after
 *   rules              0 if there are none, else 1 and their text
 *   announcement       replica, memory of the state, heap, size of a command, and the five
 *                      {@link CommandLimits} (varints)
 *   subscribers        replica, registration, count of topics (varints), then of each: kind (1
 *                      byte), name, subscribers (varint)
 * </pre>
 */
final class CallCodec {
  private static final int MAY_GROW = 1;
  private static final int HAS_USER = 2;
  private static final int IN_RESERVE = 4;
  private static final int OVERFULL = 8;
  private static final int HAS_DATABASE = 16;
  private static final int HAS_COUNT = 32;
  private static final int HAS_GRANT = 64;
  private static final int HAS_TERMS = 128;

  private CallCodec() {}

  static void encode(Command.Call call, ByteSink to) {
    encode(call.limits(), to);
    encode(call.arguments(), to);
  }

  static Command.Call call(ByteReader from) {
    CallLimits limits = limits(from);
    return new Command.Call(arguments(from), limits);
  }

  static void encode(Transaction transaction, ByteSink to) {
    encode(transaction.limits(), to);
    to.list(
        transaction.watched(),
        (watched, sink) -> sink.bytes(watched.key()).varint(watched.version()));
    to.list(transaction.calls(), CallCodec::encode);
    if (transaction.watched().stream().anyMatch(watched -> watched.database() != 0)) {
      transaction.watched().forEach(watched -> to.varint(watched.database()));
    }
  }

  static Transaction transaction(ByteReader from) {
    CallLimits limits = limits(from);
    List<Watched> watched = from.readList(2, key -> new Watched(key.readBytes(), key.readVarint()));
    List<List<Bytes>> calls = from.readList(1, CallCodec::arguments);
    return new Transaction(from.atEnd() ? watched : inDatabases(watched, from), calls, limits);
  }

  private static List<Watched> inDatabases(List<Watched> keys, ByteReader from) {
    List<Watched> watched = new ArrayList<>(keys.size());
    for (Watched key : keys) {
      watched.add(new Watched(upTo(Databases.MAX_COUNT - 1, from), key.key(), key.version()));
    }
    return watched;
  }

  static int upTo(int most, ByteReader from) {
    long number = from.readVarint();
    if (number < 0 || number > most) {
      throw new MalformedException("invalid database number " + number);
    }
    return (int) number;
  }

  static void encode(Command.ChangeUser change, ByteSink to) {
    to.bytes(change.name());
    encode(change.before(), to);
    encode(change.after(), to);
  }

  static Command.ChangeUser changeOfUser(ByteReader from) {
    return new Command.ChangeUser(from.readBytes(), rules(from), rules(from));
  }

  static void encode(Command.Announce announce, ByteSink to) {
    Command.Capacity capacity = announce.capacity();
    to.varint(announce.replica().number());
    to.varint(capacity.maxMemory()).varint(capacity.heap()).varint(capacity.maxCommand());
    capacity.commands().write(to::varint);
  }

  static Command.Announce announce(ByteReader from) {
    return new Command.Announce(
        replica(from),
        new Command.Capacity(
            from.readVarint(),
            from.readVarint(),
            from.readVarint(),
            CommandLimits.read(from::readVarint)));
  }

  static ReplicaId replica(ByteReader from) {
    long replica = from.readVarint();
    if (replica < 1 || replica > Integer.MAX_VALUE) {
      throw new MalformedException("an announcement of replica " + replica);
    }
    return new ReplicaId((int) replica);
  }

  static void encode(Command.Subscribers report, ByteSink to) {
    to.varint(report.replica().number()).varint(report.registration());
    to.list(
        report.counts(),
        (count, sink) ->
            sink.putByte(count.topic().kind().code())
                .bytes(count.topic().name())
                .varint(count.subscribers()));
  }

  static Command.Subscribers subscribers(ByteReader from) {
    return new Command.Subscribers(
        replica(from), from.readVarint(), from.readList(3, CallCodec::count));
  }

  private static Command.Subscribers.Count count(ByteReader from) {
    Topic topic = new Topic(from.readOneOf(List.of(Topic.Kind.values())), from.readBytes());
    return new Command.Subscribers.Count(topic, from.readVarint());
  }

  private static void encode(Optional<Bytes> rules, ByteSink to) {
    to.putByte(rules.isPresent() ? 1 : 0);
    rules.ifPresent(to::bytes);
  }

  private static Optional<Bytes> rules(ByteReader from) {
    return from.readByte() == 0 ? Optional.empty() : Optional.of(from.readBytes());
  }

  private static void encode(CallLimits limits, ByteSink to) {
    to.varint(limits.maxKeyBytes()).varint(limits.maxValueBytes());
    ScriptGrant grant = limits.grant().orElse(null);
    boolean hasTerms = grant != null && !grant.terms().equals(ScriptGrant.Terms.NONE);
    boolean hasUser = limits.user().size() > 0;
    boolean hasDatabase = limits.database() != 0;
    boolean hasCount = limits.databases() != Databases.DEFAULT_COUNT;
    to.putByte(
        flagOf(limits.pressure())
            + (hasUser ? HAS_USER : 0)
            + (hasDatabase ? HAS_DATABASE : 0)
            + (hasCount ? HAS_COUNT : 0)
            + (grant != null ? HAS_GRANT : 0)
            + (hasTerms ? HAS_TERMS : 0));
    if (hasUser) {
      to.bytes(limits.user());
    }
    if (hasDatabase) {
      to.varint(limits.database());
    }
    if (hasCount) {
      to.varint(limits.databases());
    }
    if (grant != null) {
      to.varint(grant.generation())
          .varint(grant.steps())
          .varint(grant.heap())
          .bytes(grant.answer());
      if (hasTerms) {
        to.varint(grant.terms().seed()).varint(grant.terms().initialSteps());
      }
    }
  }

  private static ScriptGrant grant(ByteReader from, int flags) {
    return new ScriptGrant(
        from.readVarint(),
        from.readVarint(),
        from.readVarint(),
        from.readBytes(),
        (flags & HAS_TERMS) != 0
            ? new ScriptGrant.Terms(from.readVarint(), from.readVarint())
            : ScriptGrant.Terms.NONE);
  }

  private static CallLimits limits(ByteReader from) {
    int maxKeyBytes = (int) from.readVarint();
    int maxValueBytes = (int) from.readVarint();
    int flags = from.readByte();
    return new CallLimits(
        maxKeyBytes,
        maxValueBytes,
        pressureOf(flags),
        (flags & HAS_USER) != 0 ? from.readBytes() : Bytes.EMPTY,
        (flags & HAS_DATABASE) != 0 ? upTo(Databases.MAX_COUNT - 1, from) : 0,
        (flags & HAS_COUNT) != 0 ? upTo(Databases.MAX_COUNT, from) : Databases.DEFAULT_COUNT,
        (flags & HAS_GRANT) != 0 ? Optional.of(grant(from, flags)) : Optional.empty());
  }

  private static int flagOf(SpacePressure pressure) {
    return switch (pressure) {
      case FREE -> MAY_GROW;
      case RESERVE -> IN_RESERVE;
      case FULL -> 0;
      case OVERFULL -> OVERFULL;
    };
  }

  private static SpacePressure pressureOf(int flags) {
    if ((flags & MAY_GROW) != 0) {
      return SpacePressure.FREE;
    }
    if ((flags & IN_RESERVE) != 0) {
      return SpacePressure.RESERVE;
    }
    return (flags & OVERFULL) != 0 ? SpacePressure.OVERFULL : SpacePressure.FULL;
  }

  private static void encode(List<Bytes> arguments, ByteSink to) {
    int count = arguments.size();
    to.varint(count);
    for (int i = 0; i < count; i++) {
      to.bytes(arguments.get(i));
    }
  }

  private static List<Bytes> arguments(ByteReader from) {
    List<Bytes> arguments = from.readList(1, ByteReader::readBytes);
    if (arguments.isEmpty()) {
      throw new MalformedException("a command without a name");
    }
    return arguments;
  }
}
