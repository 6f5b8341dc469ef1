package synod.store.log;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.HeldPops.Orphans;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;

/** Random commands of every class. */
final class RandomCommands {
  /** The number of classes of commands. */
  static final int CLASSES = 11;

  private final Random random;

  private RandomCommands(Random random) {
    this.random = random;
  }

  static Command of(Random random) {
    return new RandomCommands(random).any(random.nextInt(CLASSES));
  }

  /** Returns one command of each class. */
  static List<Command> ofEachClass(Random random) {
    RandomCommands any = new RandomCommands(random);
    return Stream.iterate(0, i -> i + 1).limit(CLASSES).map(any::any).toList();
  }

  private Command ofCaches() {
    return switch (random.nextInt(4)) {
      case 0 ->
          new Command.OfCaches.Add(
              one(0, 1, 300),
              bytes(9),
              number() >>> 1,
              EvictionPolicy.ALL.stream().skip(random.nextInt(20)).findFirst());
      case 1 -> new Command.OfCaches.Remove(one(0, 1, 300), bytes(9));
      case 2 ->
          new Command.OfCaches.SetPolicy(
              EvictionPolicy.ALL.get(random.nextInt(EvictionPolicy.ALL.size())));
      default ->
          new Command.OfCaches.Reads(
              List.of(new Command.OfCaches.Read(number(), random.nextInt(256))));
    };
  }

  private Command ofPops() {
    Orphans orphans = random.nextBoolean() ? Orphans.RETURN : Orphans.DROP;
    Command.Call call = new Command.Call(arguments(), limitsOfCalls());
    return random.nextBoolean()
        ? new Command.OfPops.Take(number() >>> 1, orphans, call)
        : new Command.OfPops.Report(List.of(number() >>> 1, 1L), List.of(number() >>> 1));
  }

  private Command any(int which) {
    return switch (which) {
      case 0 -> new Command.Call(arguments(), limitsOfCalls());
      case 1 -> old();
      case 2 -> request();
      case 3 ->
          new Command.Transaction(
              List.of(new Command.Transaction.Watched(one(0, 0, 1, 300), bytes(9), number() >>> 1)),
              List.of(arguments(), arguments()),
              limitsOfCalls());
      case 4 -> new Command.ChangeUser(bytes(9), rules(), rules());
      case 5 ->
          new Command.Subscribers(
              new ReplicaId(1 + random.nextInt(9)),
              number() >>> 1,
              List.of(
                  new Command.Subscribers.Count(
                      new Topic(Topic.Kind.values()[random.nextInt(3)], bytes(9)),
                      number() >>> 1)));
      case 6 -> ofCaches();
      case 7 -> ofPops();
      case 8 -> new Command.ChangeSetting(bytes(9), bytes(9));
      case 9 ->
          switch (random.nextInt(3)) {
            case 0 ->
                new Command.OfClients.Pause(
                    number() >>> 1, random.nextBoolean(), random.nextBoolean());
            case 1 ->
                random.nextBoolean()
                    ? new Command.OfClients.Unpause()
                    : new Command.OfClients.Resume();
            default ->
                new Command.OfClients.Kill(
                    new ReplicaId(1), List.of(bytes(9), bytes(9)), random.nextInt(3));
          };
      default ->
          new Command.Announce(
              new ReplicaId(1 + random.nextInt(9)),
              new Command.Capacity(number() >>> 1, number() >>> 1, number() >>> 1));
    };
  }

  private List<Bytes> arguments() {
    return List.of(
        Bytes.utf8(one("hset", "sadd", "zadd", "none", "eval")), bytes(9), bytes(9), bytes(9));
  }

  private CallLimits limitsOfCalls() {
    return new CallLimits(
            random.nextInt(1000), random.nextInt(100_000), random.nextBoolean(), bytes(3))
        .in(one(0, 0, 1, 300))
        .withDatabases(one(16, 16, 1, 1000));
  }

  private Optional<Bytes> rules() {
    return random.nextBoolean() ? Optional.empty() : Optional.of(bytes(40));
  }

  private SessionRequest request() {
    CommandId id = new CommandId(number(), 5, random.nextInt(6));
    Caller caller = one(Caller.UNCHECKED, new Caller(number() | 1, one(Caller.Scope.values())));
    return one(
        new SessionRequest.Open(limits(), caller),
        new SessionRequest.Resume(number(), caller),
        new SessionRequest.Close(number(), caller),
        new SessionRequest.Execute(
            new Command.Numbered(id, any(random.nextInt(2))), caller, one(0L, number())),
        new SessionRequest.Refuse(id, number(), one("OOM no room", ""), caller),
        new SessionRequest.GetOutcome(number(), SessionRequest.MAX_NUMBER, caller),
        new SessionRequest.GiveUp(limits()));
  }

  private SessionRequest.Limits limits() {
    return new SessionRequest.Limits(1 + (number() >>> 1) / 2, 1 + random.nextInt(1_000_000));
  }

  /** In the encoding that logs had below {@link synod.base.Level#ARGUMENTS}. */
  private Command old() {
    Bytes key = bytes(40);
    Bytes value = bytes(200);
    int size = ByteWriter.bytesSize(key) + ByteWriter.bytesSize(value) + 1;
    int longest = random.nextInt(100);
    return random.nextBoolean()
        ? old(6, new ByteWriter(size).bytes(key).bytes(value).varint(longest))
        : old(1, new ByteWriter(size).varint(1).bytes(key).bytes(value));
  }

  private static Command old(int code, ByteWriter fields) {
    return CommandCodec.decodeFields(code, ByteReader.of(fields.done()));
  }

  private long number() {
    return random.nextLong() >> random.nextInt(64);
  }

  @SafeVarargs
  private <T> T one(T... all) {
    return all[random.nextInt(all.length)];
  }

  private Bytes bytes(int most) {
    byte[] bytes = new byte[random.nextInt(most)];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }
}
