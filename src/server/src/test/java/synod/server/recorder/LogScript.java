package synod.server.recorder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.server.differential.RandomRequests;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Numbered;
import synod.store.log.Command.OfCaches;
import synod.store.log.Command.OfPops;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.EvictionPolicy;

/** Runs the lines of a script on a log. {@code recorder/README.txt} explains them. */
final class LogScript {
  private static final Pattern NUMBERS = Pattern.compile("\\d+( bytes| MiB)?");

  private final GrowingLog log;
  private final int highestLevel;
  private final RandomRequests templates;
  private final SplittableRandom random;
  private final Map<String, Long> settings = new TreeMap<>();
  private final Map<String, Bytes> users = new TreeMap<>();
  private CallLimits limits = new CallLimits(1 << 20, 64 << 20, true);
  private Bytes last = Bytes.EMPTY;
  private int replica = 1;

  LogScript(GrowingLog log, RandomRequests templates, long seed) {
    this.log = log;
    this.highestLevel = log.level();
    this.templates = templates;
    this.random = new SplittableRandom(seed);
  }

  void run(String line) {
    String[] parts = line.split(" ", 2);
    String rest = parts.length > 1 ? parts[1] : "";
    String[] words = rest.split(" ", -1);
    switch (parts[0]) {
      case "level" -> log.enter(Math.min(highestLevel, Integer.parseInt(rest)));
      case "random" -> new RandomSlots(log, templates, random).append(Integer.parseInt(rest));
      case "pass" -> log.pass(Long.parseLong(rest));
      case "elect" -> log.elect();
      case "outage" -> log.electAfterOutage(Long.parseLong(words[0]), Long.parseLong(words[1]));
      case "gap" -> log.appendGap();
      case "stray" ->
          log.appendStray(Long.parseLong(words[0]), numbered(commands(1, after(1, rest))));
      case "day" -> log.knowTimeOfDay(rest.equals("known"));
      case "database" -> limits = limits.in(Integer.parseInt(rest));
      case "cache" -> send(calls(rest).stream().map(this::ofCaches).toList());
      case "pops" -> send(calls(rest).stream().map(this::ofPops).toList());
      case "clients" -> send(calls(rest).stream().map(Requests::ofClients).toList());
      case "sessions" -> ofSessions(words[0], after(1, rest));
      case "replica" -> replica = Integer.parseInt(rest);
      case "restart" -> log.restart(replica);
      case "setting" ->
          send(List.of(new Command.ChangeSetting(Bytes.utf8(words[0]), Bytes.utf8(words[1]))));
      case "user" -> changeUser(words[0], words.length > 1 ? after(1, rest) : "");
      case "as" -> limits = withUser(Bytes.utf8(rest));
      case "idle" -> log.send(List.of());
      case "acknowledge" -> log.acknowledge(rest.equals("on"));
      case "room" -> limits = withPressure(Command.SpacePressure.valueOf(rest));
      case "grant" -> limits = limits.with(Requests.grant(words));
      case "announce" -> announce(words[0], Long.parseLong(words[1]));
      case "patterns" -> send(List.of(patterns(calls(rest).get(0))));
      case "open" -> open(Integer.parseInt(words[0]), Long.parseLong(words[1]));
      case "session" -> inSession(Long.parseLong(words[0]), after(1, rest));
      case "ask" -> ask(Long.parseLong(rest));
      case "repeat" -> repeat(Integer.parseInt(words[0]), after(1, rest));
      case "each" -> each(words[0], words[1], after(2, rest));
      case "edge" -> edge(Long.parseLong(words[0]), Long.parseLong(words[1]), after(2, rest));
      case "least" -> least(words[0], after(1, rest));
      case "multi" -> send(List.of(new Command.Transaction(List.of(), calls(rest), limits)));
      case "measure" -> send(List.of(Requests.measured(calls(rest), limits)));
      case "slot" -> send(commands(Integer.parseInt(words[0]), after(1, rest)));
      default -> send(commands(1, line));
    }
  }

  private static String after(int words, String line) {
    return line.split(" ", words + 1)[words];
  }

  private void runAll(String lines) {
    for (String line : lines.split(" // ", -1)) {
      run(line);
    }
  }

  private void repeat(int times, String lines) {
    IntStream.rangeClosed(1, times).forEach(i -> runAll(lines.replace("<i>", "" + i)));
  }

  // ---------------------------------------------------------------- commands

  private List<List<Bytes>> calls(String template) {
    return templates.draw(template, random).stream()
        .map(words -> Requests.arguments(words, last))
        .toList();
  }

  private List<Command> commands(int times, String template) {
    List<Command> commands = new ArrayList<>();
    for (int i = 1; i <= times; i++) {
      for (List<Bytes> call : calls(template.replace("<j>", "" + i))) {
        commands.add(Requests.call(call, limits, log.level()));
      }
    }
    return commands;
  }

  private List<Numbered> numbered(List<Command> commands) {
    return commands.stream().map(command -> log.number(replica, command)).toList();
  }

  private void send(List<Command> commands) {
    log.send(numbered(commands));
    last = Requests.lastString(log.answers(), last);
  }

  private Command ofCaches(List<Bytes> words) {
    int database = limits.database();
    Bytes first = words.get(1);
    return switch (words.get(0).utf8()) {
      case "add" -> addCache(first, Long.parseLong(words.get(2).utf8()), words);
      case "remove" -> new OfCaches.Remove(database, first);
      case "policy" -> new OfCaches.SetPolicy(EvictionPolicy.find(first.utf8()).orElseThrow());
      case "reads" -> reads(Integer.parseInt(first.utf8()), words.subList(2, words.size()));
      default -> throw new IllegalArgumentException("no command for caches: " + words);
    };
  }

  /** The jars of version 0.3.0 lack the constructor with a policy. */
  private Command addCache(Bytes prefix, long bytes, List<Bytes> words) {
    return words.size() == 3
        ? new OfCaches.Add(limits.database(), prefix, bytes)
        : new OfCaches.Add(
            limits.database(), prefix, bytes, EvictionPolicy.find(words.get(3).utf8()));
  }

  private Command reads(int steps, List<Bytes> keys) {
    return new OfCaches.Reads(
        keys.stream()
            .map(key -> new OfCaches.Read(log.placeOf(limits.database(), key).orElseThrow(), steps))
            .toList());
  }

  private Command ofPops(List<Bytes> words) {
    List<Bytes> rest = words.subList(1, words.size());
    return switch (words.get(0).utf8()) {
      case "take" -> Requests.take(rest, limits);
      case "delivered" -> new OfPops.Report(Requests.numbers(rest), List.of());
      case "undelivered" -> new OfPops.Report(List.of(), Requests.numbers(rest));
      default -> throw new IllegalArgumentException("no command for pops: " + words);
    };
  }

  private void changeUser(String name, String rules) {
    Optional<Bytes> before = Optional.ofNullable(users.remove(name));
    Optional<Bytes> after = Optional.of(Bytes.utf8(rules)).filter(text -> text.size() > 0);
    after.ifPresent(text -> users.put(name, text));
    send(List.of(new Command.ChangeUser(Bytes.utf8(name), before, after)));
  }

  private CallLimits withUser(Bytes user) {
    return new CallLimits(limits.maxKeyBytes(), limits.maxValueBytes(), limits.pressure(), user);
  }

  private CallLimits withPressure(Command.SpacePressure pressure) {
    return new CallLimits(limits.maxKeyBytes(), limits.maxValueBytes(), pressure, limits.user());
  }

  private void announce(String setting, long value) {
    settings.put(setting, value);
    announce();
  }

  private void announce() {
    if (log.level() >= Level.APPLIED_LIMITS) {
      send(List.of(Requests.announce(1, settings)));
    }
  }

  private static Command patterns(List<Bytes> names) {
    List<Command.Subscribers.Count> counts =
        names.stream()
            .map(name -> new Command.Subscribers.Count(new Topic(Topic.Kind.PATTERN, name), 1))
            .toList();
    return new Command.Subscribers(new ReplicaId(1), Command.Subscribers.ANEW, counts);
  }

  private void open(int sessions, long timeoutMs) {
    Command open = new SessionRequest.Open(new SessionRequest.Limits(timeoutMs, 1000));
    send(IntStream.range(0, sessions).mapToObj(i -> open).toList());
  }

  private void inSession(long number, String template) {
    Command call = new Command.Call(calls(template).get(0), limits);
    send(List.of(new SessionRequest.Execute(new Numbered(new CommandId(1, number, 1), call))));
  }

  private void ofSessions(String scope, String template) {
    SessionRequests requests = new SessionRequests(log, replica, limits, scope);
    log.send(calls(template).stream().map(requests::numbered).toList());
  }

  private void ask(long ahead) {
    CommandId next = log.nextId(1);
    Command question = new SessionRequest.GetOutcome(next.session(), next.number() + ahead);
    log.send(List.of(log.number(2, question)));
  }

  /** Runs the lines for each sample of a file that other tests use. */
  private void each(String kind, String file, String lines) {
    Path samples = Path.of("src", kind.equals("lua") ? "lua" : "state", "src/test/resources", file);
    try {
      for (String sample : Files.readAllLines(samples)) {
        if (!sample.isBlank() && !sample.startsWith("# ") && !sample.equals("#")) {
          last = kind.equals("payload") ? payloadIn(sample) : scriptIn(sample);
          Bytes kept = last;
          for (String line : lines.split(" // ", -1)) {
            last = kept;
            run(line);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Bytes payloadIn(String sample) {
    return Bytes.of(Base64.getDecoder().decode(sample.substring(sample.lastIndexOf(' ') + 1)));
  }

  private static Bytes scriptIn(String sample) {
    String code = sample.replaceFirst(" => .*", "");
    return Bytes.utf8(code.equals(sample) || code.contains("return") ? code : "return " + code);
  }

  // ---------------------------------------------------------------- limits

  /** Records a line at the least value of a setting with which it succeeds, and one below. */
  private void least(String setting, String line) {
    String lines = "announce " + setting + " <n> // " + line;
    if (log.level() >= Level.APPLIED_LIMITS
        && !errorsAt(1L << 28, lines).equals(errorsAt(1, lines))) {
      edge(1L << 28, 1, lines);
      settings.remove(setting);
      announce();
    }
  }

  /**
   * Records the lines on both sides of a limit, so that any change of the limit or of a price
   * shows. The side of the refusal comes first, because it changes less.
   */
  private void edge(long good, long bad, String lines) {
    Bytes kept = last;
    long refused = lastGood(good, bad, lines) + Long.signum(bad - good);
    runAll(lines.replace("<n>", "" + refused));
    last = kept;
    runAll(lines.replace("<n>", "" + lastGood(good, bad, lines)));
  }

  private long lastGood(long good, long bad, String lines) {
    String usual = errorsAt(good, lines);
    if (errorsAt(bad, lines).equals(usual)) {
      throw new IllegalArgumentException("no limit lies between the numbers: " + usual);
    }
    long inside = good;
    long outside = bad;
    while (Math.abs(outside - inside) > 1) {
      long middle = inside + (outside - inside) / 2;
      if (errorsAt(middle, lines).equals(usual)) {
        inside = middle;
      } else {
        outside = middle;
      }
    }
    return inside;
  }

  /** The errors of the last command in a trial, without their numbers, and its slots. */
  private String errorsAt(long number, String lines) {
    LogScript trial = new LogScript(log.copy(), templates, 0);
    trial.settings.putAll(settings);
    trial.users.putAll(users);
    trial.replica = replica;
    trial.limits = limits;
    trial.last = last;
    trial.runAll(lines.replace("<n>", "" + number));
    List<Answer> answers = trial.log.answers();
    Matcher numbers = NUMBERS.matcher(errorsIn(answers.getLast()));
    return numbers.replaceAll("") + " in slots: " + trial.log.slots().size();
  }

  private static String errorsIn(Answer answer) {
    return answer instanceof Answer.Replied replied ? errorsIn(replied.reply()) : answer.toString();
  }

  private static String errorsIn(Reply reply) {
    if (reply instanceof Reply.Array array) {
      return String.join("", array.items().stream().map(LogScript::errorsIn).toList());
    }
    return reply instanceof Reply.Failure failure ? failure.text().split(" script: ", -1)[0] : "";
  }
}
