package synod.client.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One member of one round of a double barrier. It follows these keys:
 *
 * <pre>
 *   name/ID      the ephemeral entry of a member: "waiting", and "inside" once it has passed
 *   name/round   the last round: the id of its opener, then those of its members
 * </pre>
 *
 * <ol>
 *   <li>A member that sees enough waiting members opens a round for them, with a compare-and-set.
 *       The members try in the order of their ids, since each attempt carries all ids.
 *   <li>A member passes when the round names it. That key stays when the others leave, and is not
 *       replaced while one of its members still waits. So no living member misses its opening.
 *   <li>A member has left when no member of its round has an entry. Ids are never used again, so
 *       the next round does not delay it.
 * </ol>
 */
public final class Participant {
  private static final String ROUND = "round";
  private static final String WAITING = "waiting";
  private static final String INSIDE = "inside";

  /** So long a member can be cut off, and still find the round that has counted it. */
  private static final long ROUND_MS = 24 * 60 * 60 * 1000;

  /** The time that each member has to open a round, before the next one tries too. */
  private static final long TURN = 50 * Timers.MILLISECOND;

  private final ClientCore core;
  private final LockTerms terms;
  private final String prefix;
  private final int size;
  private final String id;
  private final Timers.Timer retry;
  private final Backoff backoff = new Backoff();

  /** The ids of the members that have an entry, and of those that wait, in order of arrival. */
  private final Set<String> present = new LinkedHashSet<>();

  private final Set<String> waiting = new LinkedHashSet<>();

  /** The members of the last round. Once this member is one of them, they stay. */
  private final Set<String> round = new LinkedHashSet<>();

  /** The value of the key of the last round. The mirror may miss versions of a lock. */
  private Optional<byte[]> roundValue = Optional.empty();

  private OptionalLong canOpenSince = OptionalLong.empty();
  private Optional<Outcome> denial = Optional.empty();
  private Stage stage = Stage.ENTERING;
  private Optional<Wait> wait = Optional.empty();
  private Optional<Registration> entry = Optional.empty();
  private Optional<PrefixMirror> mirror = Optional.empty();
  private Optional<Subscription> rights = Optional.empty();
  private Optional<Request> opening = Optional.empty();

  private enum Stage {
    ENTERING,
    INSIDE,
    LEAVING,
    GONE
  }

  Participant(ClientCore core, LockTerms terms, int size) {
    this.core = core;
    this.terms = terms;
    this.prefix = terms.name() + "/";
    this.size = size;
    this.id = new UUID(core.random.nextLong(), core.random.nextLong()).toString();
    this.retry = core.timers.timer(this::advance);
  }

  /** Whether it waits to enter, or has entered and not begun to leave. */
  public boolean isMember() {
    return stage == Stage.ENTERING || stage == Stage.INSIDE;
  }

  /** Call it once. If the wait does not pass, the member withdraws. */
  public Wait enter(Consumer<Outcome> listener) {
    return core.recipes.begin(new Step(this::register, listener));
  }

  /** A member that has not passed yet withdraws, and waits for nobody. */
  public Wait leave(Consumer<Outcome> listener) {
    return core.recipes.begin(new Step(this::deregister, listener));
  }

  /** Withdraws without a wait. */
  public void close() {
    stage = Stage.GONE;
    retry.stop();
    opening.ifPresent(core::withdraw);
    entry.ifPresent(Registration::close);
    mirror.ifPresent(PrefixMirror::close);
    rights.ifPresent(Subscription::close);
  }

  /** The wait to enter, or the wait to leave. */
  private final class Step extends Wait {
    private final Consumer<Wait> action;

    Step(Consumer<Wait> action, Consumer<Outcome> listener) {
      super(Participant.this.core, listener);
      this.action = action;
    }

    @Override
    void begin() {
      action.accept(this);
    }

    @Override
    void stop(boolean hasPassed) {
      if (!hasPassed || stage != Stage.INSIDE) {
        close();
      }
    }
  }

  private void register(Wait step) {
    wait = Optional.of(step);
    var own = new LockTerms(prefix + id, "", terms.timeToLive(), terms.interval(), 0);
    entry = Optional.of(core.recipes.register(own, WAITING.getBytes(UTF_8), this::registered));
    mirror = Optional.of(core.mirror(prefix, new Members()));
    rights =
        Optional.of(core.watch(Subscription.Target.ofValue(prefix + ROUND), this::checkRights));
  }

  /** A mirror silently omits the keys that the user may not read. A watch of one key is refused. */
  private void checkRights(WatchEvent event) {
    if (event instanceof WatchEvent.Refused refused) {
      denial = Optional.of(new Outcome.Refused(refused.failure()));
      denial.ifPresent(this::fail);
    }
  }

  private void deregister(Wait step) {
    if (stage == Stage.INSIDE) {
      stage = Stage.LEAVING;
      wait = Optional.of(step);
      entry.ifPresent(Registration::close);
      denial.ifPresentOrElse(step::fail, this::advance);
    } else {
      fail(new Outcome.NotDone("the member has left the barrier " + terms.name(), true));
      step.pass();
    }
  }

  /** A member can pass and leave before its entry is confirmed, which then reports a failure. */
  private void registered(Outcome outcome) {
    if (outcome.isPermanent() && stage == Stage.ENTERING) {
      fail(outcome);
    }
  }

  private void fail(Outcome outcome) {
    wait.ifPresent(step -> step.fail(outcome));
  }

  // ---------------------------------------------------------------- decisions

  private void advance() {
    if (stage == Stage.ENTERING) {
      advanceEntering(wait.orElseThrow());
    } else if (stage == Stage.LEAVING && round.stream().noneMatch(present::contains)) {
      wait.orElseThrow().pass();
    } else if (stage == Stage.LEAVING && !present.contains(id)) {
      wait.orElseThrow().block();
    }
  }

  private void advanceEntering(Wait step) {
    if (round.contains(id)) {
      stage = Stage.INSIDE;
      // An entry that returns after its expiry must not count for a later round.
      entry.orElseThrow().set(INSIDE.getBytes(UTF_8), _ -> {});
      step.pass();
    } else if (waiting.size() >= size && round.stream().noneMatch(waiting::contains)) {
      openInTurn();
    } else {
      canOpenSince = OptionalLong.empty();
      if (waiting.contains(id) && countsTooFew()) {
        step.block();
      }
    }
  }

  private void openInTurn() {
    long since = canOpenSince.orElse(core.timers.now());
    canOpenSince = OptionalLong.of(since);
    long ahead = waiting.stream().filter(other -> other.compareTo(id) < 0).count();
    long delay = since + ahead * TURN - core.timers.now();
    if (delay > 0) {
      retry.start(delay);
    } else {
      open();
    }
  }

  private boolean countsTooFew() {
    return waiting.size() - round.stream().filter(waiting::contains).count() < size;
  }

  /**
   * {@code RENEW} makes the key a lock, which no cache evicts. The opener's id keeps a member whose
   * {@code SET} has failed from renewing an equal value.
   */
  private void open() {
    if (opening.isEmpty()) {
      String key = prefix + ROUND;
      String ids = id + " " + String.join(" ", waiting.stream().limit(size).toList());
      long ms = ROUND_MS + terms.timeToLive() / Timers.MILLISECOND;
      List<byte[]> set = Request.words("SET", key, ids, "PX", ms);
      set.addAll(roundValue.map(last -> Request.words("IFEQ", last)).orElse(Request.words("NX")));
      List<byte[]> words =
          Request.transaction(set, Request.words("SYNOD", "RENEW", key, ids, "PX", ms));
      opening = Optional.of(core.send(terms.request(Request.Kind.COMMAND, words, this::opened)));
    }
  }

  /** The mirror shows which member has opened the round. If none has, this one tries again. */
  private void opened(Outcome ofTransaction) {
    Outcome outcome = ofTransaction.ofAllCommands();
    opening = Optional.empty();
    retry.start(backoff.next());
    if (!(outcome instanceof Outcome.Done) && stage == Stage.ENTERING) {
      retryUnlessPermanent("open", outcome);
    }
  }

  private void retryUnlessPermanent(String action, Outcome failure) {
    if (failure.isPermanent()) {
      fail(failure);
    } else {
      core.warnOfRetry(action + " the barrier " + terms.name(), failure);
    }
  }

  // ---------------------------------------------------------------- the keys

  private final class Members implements PrefixMirror.Listener {
    @Override
    public void update(boolean isComplete, List<WatchEvent.Changed> changes) {
      if (isComplete) {
        present.clear();
        waiting.clear();
        setRound(Optional.empty());
      }
      changes.forEach(this::apply);
      advance();
    }

    private void apply(WatchEvent.Changed change) {
      String name = change.key().substring(prefix.length());
      if (name.equals(ROUND)) {
        setRound(change.value());
      } else if (!name.contains("/")) { // not a key of a barrier with a longer name
        include(present, name, change.value().isPresent());
        include(waiting, name, change.value().map(Replies::text).equals(Optional.of(WAITING)));
      }
    }

    private void setRound(Optional<byte[]> value) {
      if (stage == Stage.ENTERING) {
        roundValue = value;
        canOpenSince = OptionalLong.empty();
        round.clear();
        Stream.of(value.map(Replies::text).orElse("").split(" ")).skip(1).forEach(round::add);
      }
    }

    private static void include(Set<String> ids, String id, boolean isIncluded) {
      if (isIncluded) {
        ids.add(id);
      } else {
        ids.remove(id);
      }
    }

    @Override
    public boolean retries(Outcome failure) {
      if (failure.isPermanent()) {
        fail(failure);
      }
      return stage != Stage.GONE;
    }
  }
}
