package synod.server.recorder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.commands.table.RedisCommands;
import synod.paxos.ReplicaId;
import synod.server.differential.RandomRequests;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Numbered;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Command.SpacePressure;
import synod.store.log.Command.Transaction;
import synod.store.log.CommandId;

/** Appends random slots: requests under small limits, sessions, repeats, and jumps of the time. */
final class RandomSlots {
  /** So many slots stay with a few families of commands. */
  private static final int SLOTS_OF_SEQUENCE = 25;

  /** What the templates lack, because Valkey has no such commands or cannot be compared. */
  private static final List<String> OWN_TEMPLATES =
      List.of(
          "(pexpire ANY_KEY 1..60|set STRING VALUE px 1..60|hpexpire HASH 1..60 fields 1 MEMBER)",
          "(pttl|pexpiretime|expiretime) ANY_KEY",
          "synod (lock|renew) STRING (me|you) px 1..200",
          "synod (unlock STRING (me|you)|token STRING|version ANY_KEY|cas STRING 0 VALUE)",
          "synod take (0|99999999999) 1..2 (blpop LIST 0|bzpopmin ZSET 0|blmove l0 l1 left left 0)",
          "(delex STRING [(ifeq|ifne) VALUE]|time|ping|echo x|unwatch|pfselftest)",
          "(spop SET 1..2|xadd STREAM * f v|xreadgroup group g c0 streams x0 >)",
          "watch ANY_KEY1 ; (del ANY_KEY1|set ANY_KEY1 1|dbsize) ; multi ; incr s0 ; exec");

  private static final List<String> RULES =
      List.of("on nopass ~* &* +@all", "on nopass ~s* ~h0 &c0 +@all -del", "on ~* +@read +eval");

  private final GrowingLog log;
  private final RandomRequests templates;
  private final SplittableRandom random;
  private final List<Numbered> sent = new ArrayList<>();
  private final List<Transaction.Watched> watched = new ArrayList<>();
  private final Map<Integer, Long> registrations = new TreeMap<>();
  private Optional<Bytes> rules = Optional.empty();
  private Bytes last = Bytes.EMPTY;
  private long session = 1;
  private long number = 1;
  private int database;

  RandomSlots(GrowingLog log, RandomRequests templates, SplittableRandom random) {
    this.log = log;
    this.templates = templates;
    this.random = random;
  }

  void append(int slots) {
    long firstSeed = random.nextInt(1_000_000);
    for (int seed = 0; seed * SLOTS_OF_SEQUENCE < slots; seed++) {
      Supplier<List<List<String>>> sequence = templates.sequence(firstSeed + seed);
      for (int i = 0; i < SLOTS_OF_SEQUENCE; i++) {
        appendSlot(sequence);
      }
    }
    log.knowTimeOfDay(true);
  }

  private void appendSlot(Supplier<List<List<String>>> sequence) {
    log.pass(isOneIn(100) ? random.nextLong(100_000_000_000L) : random.nextInt(-2, 20));
    log.knowTimeOfDay(!isOneIn(30));
    if (isOneIn(100)) {
      log.restart(replica());
    }
    if (log.level() >= Level.RUNS && isOneIn(40)) {
      changeLeader();
    }
    List<Numbered> commands = new ArrayList<>();
    for (int left = random.nextInt(8); left > 0; left--) {
      int replica = replica();
      List<List<String>> requests =
          isOneIn(8) ? templates.draw(oneOf(OWN_TEMPLATES), random) : sequence.get();
      commandsOf(requests).forEach(each -> commands.add(log.number(replica, wrapped(each))));
      if (isOneIn(8)) {
        commands.add(log.number(replica, isOneIn(2) ? ofSession() : ofReplica(replica)));
      }
    }
    sent.addAll(commands);
    if (isOneIn(10) && !sent.isEmpty()) {
      commands.add(recent());
    }
    log.send(commands);
    learn(commands, log.answers());
  }

  private void changeLeader() {
    if (isOneIn(2)) {
      log.appendGap();
    }
    if (isOneIn(2) && !sent.isEmpty()) {
      log.appendStray(random.nextInt(100_000), List.of(recent()));
    }
    log.elect();
  }

  private void learn(List<Numbered> commands, List<Answer> answers) {
    last = Requests.lastString(answers, last);
    for (int i = 0; i < answers.size(); i++) {
      if (answers.get(i) instanceof Answer.SessionAnswer.Alive alive) {
        session = alive.session();
        number = alive.nextNumber();
      } else if (commands.get(i).command() instanceof Command.Subscribers report
          && answers.get(i) instanceof Answer.Replied replied
          && replied.reply() instanceof Reply.Int registration) {
        registrations.put(report.replica().number(), registration.value());
      }
    }
  }

  // ---------------------------------------------------------------- requests

  /** Does what a connection does with its requests. */
  private List<Command> commandsOf(List<List<String>> requests) {
    List<Command> commands = new ArrayList<>();
    List<List<Bytes>> queued = null;
    for (List<String> words : requests) {
      List<Bytes> call = Requests.arguments(words, last);
      if (words.equals(List.of("multi"))) {
        queued = new ArrayList<>();
      } else if (words.equals(List.of("exec")) && queued != null) {
        commands.add(new Transaction(List.copyOf(watched), queued, limits()));
        watched.clear();
        queued = null;
      } else if (isKnown(call) && queued != null) {
        queued.add(call);
      } else if (isKnown(call)) {
        commands.add(single(call));
      }
      remember(words, call);
    }
    return commands;
  }

  private void remember(List<String> words, List<Bytes> call) {
    if (words.get(0).equals("watch") && call.size() > 1) {
      Bytes key = call.get(1);
      watched.add(new Transaction.Watched(database, key, log.versionOf(database, key)));
    } else if (String.join(" ", words).matches("select \\d") && log.level() >= Level.DATABASES) {
      database = Integer.parseInt(words.get(1));
    }
  }

  private boolean isKnown(List<Bytes> call) {
    return RedisCommands.find(new Arguments(call))
        .filter(command -> command.level() <= log.level())
        .isPresent();
  }

  private Command single(List<Bytes> call) {
    return isOneIn(3)
        ? Requests.measured(List.of(call), limits())
        : Requests.call(call, limits(), log.level());
  }

  private CallLimits limits() {
    boolean hasReserve = log.level() >= Level.STREAMS;
    SpacePressure pressure =
        isOneIn(20)
            ? (hasReserve ? oneOf(List.of(SpacePressure.values())) : SpacePressure.FULL)
            : SpacePressure.FREE;
    Bytes user = isOneIn(20) ? Bytes.utf8("user") : Bytes.EMPTY;
    return new CallLimits(isOneIn(30) ? 2 : 1024, isOneIn(20) ? 8 : 1 << 20, pressure, user)
        .in(database);
  }

  // ---------------------------------------------------------------- other commands

  private Command wrapped(Command command) {
    return isOneIn(8)
        ? new SessionRequest.Execute(new Numbered(nextOfSession(), command))
        : command;
  }

  private CommandId nextOfSession() {
    long chosen = isOneIn(10) ? Math.max(1, number - 1) : number++;
    return new CommandId(session, chosen, Math.max(1, chosen - 5));
  }

  private Command ofSession() {
    var limits = new SessionRequest.Limits(random.nextInt(1, 2000), random.nextInt(3, 20));
    CommandId asked = sent.isEmpty() ? log.nextId(1) : recent().id();
    return switch (random.nextInt(9)) {
      case 0, 1 -> new SessionRequest.Open(limits);
      case 2 -> new SessionRequest.Resume(session);
      case 3 -> new SessionRequest.Close(Math.max(1, session - random.nextInt(4)));
      case 4 -> new SessionRequest.GetOutcome(session, Math.max(1, number - random.nextInt(8)));
      case 5 -> new SessionRequest.GetOutcome(asked.session(), asked.number() + random.nextInt(9));
      case 6 -> new SessionRequest.GiveUp(limits);
      case 7 -> sent.isEmpty() ? new SessionRequest.Open(limits) : recent().command();
      default ->
          log.level() == Level.FIRST
              ? new SessionRequest.Resume(session)
              : SessionRequest.Refuse.ofUnread(nextOfSession(), "OOM no room");
    };
  }

  private Command ofReplica(int replica) {
    if (log.level() < Level.APPLIED_LIMITS || isOneIn(4)) {
      Optional<Bytes> before = isOneIn(8) ? Optional.empty() : rules;
      Optional<Bytes> after = Optional.of(Bytes.utf8(oneOf(RULES))).filter(any -> !isOneIn(8));
      rules = before.equals(rules) ? after : rules;
      return new Command.ChangeUser(Bytes.utf8("user"), before, after);
    }
    return isOneIn(3) ? subscribers(replica) : announcement();
  }

  private Command subscribers(int replica) {
    Topic.Kind kind = oneOf(List.of(Topic.Kind.values()));
    Topic topic = new Topic(kind, Bytes.utf8(oneOf(List.of("c0", "c1", "c*"))));
    return new Command.Subscribers(
        new ReplicaId(replica),
        registrations.getOrDefault(replica, Command.Subscribers.ANEW),
        isOneIn(8) ? List.of() : List.of(new Command.Subscribers.Count(topic, random.nextInt(3))));
  }

  private Command announcement() {
    String setting = oneOf(List.of("steps", "reply", "memory", "code", "answer", "state"));
    long small = 16L << random.nextInt(10);
    return Requests.announce(1, isOneIn(4) ? Map.of(setting, small) : Map.of());
  }

  private Numbered recent() {
    return sent.get(Math.max(0, sent.size() - 1 - random.nextInt(12)));
  }

  private int replica() {
    return random.nextInt(1, 4);
  }

  private boolean isOneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
