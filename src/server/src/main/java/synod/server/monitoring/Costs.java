package synod.server.monitoring;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.UserText;
import synod.commands.Arguments;
import synod.paxos.ReplicaId;
import synod.server.call.Call;
import synod.server.call.CallProfile;
import synod.server.call.Client;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.ScriptGrant;
import synod.store.log.SessionId;

/**
 * What the clients of this server, their commands and their keys have cost in the last minute. The
 * cost of a command is the time in which it was executed, and in which every other command waited.
 * Latency would mislead, because the commands behind a slow one have the same latency.
 *
 * <p>A write is executed when its slot is applied, by the state machine, which knows no clients. So
 * the server looks up the time by the content of the command. Only those that take long are
 * remembered, and the others count as much as such a command takes on average.
 */
public final class Costs implements KvStateMachine.Meter {
  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Writes that take less are not remembered one by one. */
  private static final long LONG_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /** The weight of the past in the average of the others. */
  private static final int AVERAGED = 64;

  /** The first calls of a period are all counted. After this many, quick calls are sampled. */
  private static final int MAX_COUNTED = 2000;

  /** The number of calls that one sample represents. */
  private static final int CALLS_PER_SAMPLE = 64;

  private static final int MAX_REMEMBERED = 1000;
  private static final int HASHED_BYTES = 64;
  private static final int MAX_SUBJECTS = 3000;

  /**
   * A period that has ended keeps this many subjects of each kind. A subject keeps its client in
   * memory, even after the connection has closed.
   */
  static final int MAX_PAST_SUBJECTS = 100;

  private static final List<String> KINDS = List.of("client", "command", "key");
  private static final int MAX_KEY_BYTES = 256;

  /**
   * The status names a client that takes this part of the time or more, with commands that take
   * this long on average. Many short commands hold up nobody.
   */
  private static final int LOUD_PERCENT = 10;

  private static final long LOUD_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final ReplicaId self;
  private final LongSupplier clock;
  private final ArrayDeque<Period> periods = new ArrayDeque<>();
  private final Map<Integer, Long> longWrites = new HashMap<>();

  /** When the last long write was applied. A call that arrived later cannot be a long write. */
  private long lastLongAt;

  /** Until then, quick calls are sampled. */
  private long samplesUntil;

  /** The quick calls until the next sample. A fixed distance could match a pattern of the load. */
  private int untilSample = CALLS_PER_SAMPLE;

  private long typicalNanos = TimeUnit.MICROSECONDS.toNanos(5);
  private long appliedAt;

  /** {@code clock}: in nanoseconds, as {@link Call#arrivedAt}. */
  public Costs(ReplicaId self, LongSupplier clock) {
    this.self = self;
    this.clock = clock;
    this.samplesUntil = clock.getAsLong();
    this.lastLongAt = samplesUntil;
  }

  /**
   * An entity whose costs are counted. {@code name}: a {@link Client}, the name of a command, or a
   * key.
   */
  record Subject(String kind, Object name) {}

  private static final class Period {
    private final long from;
    private final Map<Subject, Cost> costs = new HashMap<>();
    private int calls;

    Period(long from) {
      this.from = from;
    }
  }

  /** The sum of the costs of some calls. */
  private static final class Cost {
    private long nanos;
    private long calls;
    private long failed;

    private void add(long moreNanos, long moreCalls, long moreFailed) {
      nanos += moreNanos;
      calls += moreCalls;
      failed += moreFailed;
    }
  }

  // ---------------------------------------------------------------- the state machine

  @Override
  public void begins() {
    appliedAt = clock.getAsLong();
  }

  @Override
  public void applied(Command.Numbered numbered) {
    long now = clock.getAsLong();
    long nanos = now - appliedAt;
    appliedAt = now;
    if (nanos < LONG_NANOS) {
      typicalNanos += (nanos - typicalNanos) / AVERAGED;
    } else if (SessionId.of(numbered.id().session()).replica().equals(self)) {
      remember(numbered.command(), nanos);
    }
  }

  private void remember(Command command, long nanos) {
    if (longWrites.size() >= MAX_REMEMBERED) {
      longWrites.clear();
    }
    longWrites.put(contentOf(command), nanos);
    lastLongAt = appliedAt;
  }

  /** A hash that tells the commands in flight apart. It takes samples of a long argument. */
  private static int contentOf(Command command) {
    if (command instanceof SessionRequest.Execute execute) {
      return contentOf(execute.numbered().command());
    }
    if (!(command instanceof Command.Call call)) {
      return ScriptGrant.removeFrom(command).hashCode();
    }
    int hash = 0;
    for (Bytes argument : call.arguments()) {
      byte[] bytes = argument.array();
      hash = 31 * hash + bytes.length;
      int step = 1 + bytes.length / HASHED_BYTES;
      for (int i = 0; i < bytes.length; i += step) {
        hash = 31 * hash + bytes[i];
      }
    }
    return hash;
  }

  private long takeLong(Command command) {
    Long nanos = longWrites.remove(contentOf(command));
    return nanos == null ? typicalNanos : nanos;
  }

  // ---------------------------------------------------------------- the server

  /** Adds a call whose reply has been written. */
  public void answered(Call call) {
    CallProfile profile = call.profile();
    long nanos = profile.readNanos();
    if (profile.written().isPresent()) {
      boolean mayBeLong = call.arrivedAt() - lastLongAt <= 0;
      nanos += mayBeLong ? takeLong(profile.written().get()) : typicalNanos;
    }
    boolean isSample = nanos < LONG_NANOS && call.arrivedAt() - samplesUntil < 0;
    if ((isSample && --untilSample > 0) || call.spec().isEmpty()) {
      return;
    }
    if (isSample) {
      untilSample = ThreadLocalRandom.current().nextInt(1, 2 * CALLS_PER_SAMPLE);
    }
    Call named = call.carried().isEmpty() ? call : call.carried().get(0);
    add(subjects(named), nanos, call.failure().isPresent(), isSample ? CALLS_PER_SAMPLE : 1);
  }

  private static List<Subject> subjects(Call call) {
    List<Subject> subjects = new ArrayList<>();
    subjects.add(new Subject("client", call.client()));
    subjects.add(new Subject("command", call.command().name()));
    for (Bytes key : call.command().usage().keys().of(new Arguments(call.arguments()))) {
      if (key.size() <= MAX_KEY_BYTES) {
        subjects.add(new Subject("key", key));
        break;
      }
    }
    return subjects;
  }

  /** Adds some equal calls to the cost of each subject. */
  void add(List<Subject> subjects, long nanos, boolean failed, int calls) {
    long now = clock.getAsLong();
    forgetOld(now);
    if (periods.isEmpty() || now - periods.getLast().from >= PERIOD_NANOS) {
      if (!periods.isEmpty()) {
        keepMostExpensive(periods.getLast().costs);
      }
      periods.addLast(new Period(now));
    }
    Period period = periods.getLast();
    period.calls++;
    if (period.calls == MAX_COUNTED) {
      samplesUntil = period.from + PERIOD_NANOS;
    }
    for (Subject subject : subjects) {
      if (period.costs.size() >= MAX_SUBJECTS && !period.costs.containsKey(subject)) {
        forgetCheap(period.costs);
      }
      period
          .costs
          .computeIfAbsent(subject, unseen -> new Cost())
          .add(nanos * calls, calls, failed ? calls : 0);
    }
  }

  private void forgetOld(long now) {
    while (!periods.isEmpty() && now - periods.getFirst().from >= WINDOW_NANOS) {
      periods.removeFirst();
    }
  }

  private static void keepMostExpensive(Map<Subject, Cost> costs) {
    for (String kind : KINDS) {
      byCost(costs, kind)
          .skip(MAX_PAST_SUBJECTS)
          .map(Map.Entry::getKey)
          .toList()
          .forEach(costs::remove);
    }
  }

  /** The subjects of one kind, the most expensive first. */
  private static Stream<Map.Entry<Subject, Cost>> byCost(Map<Subject, Cost> costs, String kind) {
    return costs.entrySet().stream()
        .filter(entry -> entry.getKey().kind().equals(kind))
        .sorted(Comparator.comparingLong(entry -> -entry.getValue().nanos));
  }

  /** Keeps those that cost more than the average, of which there are at most half. */
  private static void forgetCheap(Map<Subject, Cost> costs) {
    long total = costs.values().stream().mapToLong(cost -> cost.nanos).sum();
    long limit = 2 * total / costs.size();
    costs.values().removeIf(cost -> cost.nanos <= limit);
  }

  // ---------------------------------------------------------------- reports

  private Map<Subject, Cost> sums() {
    forgetOld(clock.getAsLong());
    Map<Subject, Cost> sums = new HashMap<>();
    for (Period period : periods) {
      period.costs.forEach((subject, cost) ->
          sums.computeIfAbsent(subject, unseen -> new Cost())
              .add(cost.nanos, cost.calls, cost.failed));
    }
    return sums;
  }

  /** Lines {@code kind micros calls failed name}: the most expensive of each kind. */
  public List<String> lines(int count) {
    Map<Subject, Cost> sums = sums();
    return KINDS.stream()
        .flatMap(kind ->
            byCost(sums, kind).limit(count).map(entry -> line(entry.getKey(), entry.getValue())))
        .toList();
  }

  private static String line(Subject subject, Cost cost) {
    return String.format(
        Locale.ROOT,
        "%s %d %d %d %s",
        subject.kind(),
        TimeUnit.NANOSECONDS.toMicros(cost.nanos),
        cost.calls,
        cost.failed,
        name(subject.name()));
  }

  private static String name(Object subject) {
    if (subject instanceof Client client) {
      return client.label();
    }
    return subject instanceof Bytes key ? UserText.show(key) : subject.toString();
  }

  /**
   * Names the client that makes the others of this replica wait; empty if none does. The text has
   * no address, because every client may read the status.
   */
  public String loudest() {
    return sums().entrySet().stream()
        .filter(entry -> entry.getKey().name() instanceof Client)
        .filter(entry -> 100 * entry.getValue().nanos >= LOUD_PERCENT * WINDOW_NANOS)
        .filter(entry -> entry.getValue().nanos >= LOUD_NANOS * entry.getValue().calls)
        .max(Comparator.comparingLong(entry -> entry.getValue().nanos))
        .map(entry -> holdsUp((Client) entry.getKey().name(), entry.getValue()))
        .orElse("");
  }

  private static String holdsUp(Client client, Cost cost) {
    return String.format(
        Locale.ROOT,
        "client id=%d holds up all others: %d commands took %d ms each in the last minute, the last"
            + " one was %s; 'costs' tells more",
        client.id(),
        cost.calls,
        TimeUnit.NANOSECONDS.toMillis(cost.nanos / cost.calls),
        client.lastCommand());
  }
}
