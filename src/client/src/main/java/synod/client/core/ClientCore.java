package synod.client.core;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import synod.client.core.Replies.Push;

/** The state machine of a client. All its methods and objects are used inside a {@link #step}. */
public final class ClientCore {
  /** So often it checks the deadlines of requests, and whether the time has leapt. */
  private static final long TICK = 50 * Timers.MILLISECOND;

  /** So long a closing client lets its last requests finish. */
  private static final long CLOSE_TIMEOUT = Timers.SECOND;

  private static final long WARNING_INTERVAL = 30 * Timers.SECOND;

  final Timers timers = new Timers();
  final RandomGenerator random;
  final Requests requests;
  final Renewals renewals;
  final Locks locks;
  final Link link;
  final Watches watches;
  final Probes probes = new Probes(this);
  final Recipes recipes = new Recipes(this);

  private final Environment environment;
  private Optional<Runnable> onClosed = Optional.empty();
  private boolean isClosed;
  private long nextWarning;

  /**
   * The part of the client's settings that its logic needs.
   *
   * @param addresses each as {@code host:port}
   * @param timeout of a request
   * @param silence the longest time that a replica may take for a reply
   */
  public record Settings(List<String> addresses, int database, long timeout, long silence) {}

  /** The first step connects. Time begins at 0. */
  public ClientCore(Settings settings, Environment environment) {
    this.environment = environment;
    this.random = environment.random();
    this.link = new Link(settings, environment, timers, new LinkEvents());
    this.requests = new Requests(link, timers, settings.timeout());
    this.watches = new Watches(link);
    this.renewals = new Renewals(this, settings, environment);
    link.open();
    this.locks = new Locks(this, random, environment.origin());
    timers.after(TICK, this::tick);
  }

  /** Handles an event, runs the timers that are due, and sends the requests that may leave. */
  public void step(Moment now, Consumer<ClientCore> event) {
    if (timers.advanceTo(now)) {
      locks.timeHasLeapt();
      recipes.timeHasLeapt();
      probes.timeHasLeapt();
    }
    event.accept(this);
    timers.runDue();
    renewals.requests.flush();
    requests.flush();
    if (onClosed.isPresent() && requests.isEmpty() && renewals.requests.isEmpty()) {
      renewals.requests.close(() -> requests.close(this::finishClosing));
    }
    if (isClosed) {
      timers.stopAll();
    }
  }

  /** The {@link Moment#monotonic} time at which it needs a step; the maximum once it is closed. */
  public long nextStep() {
    return timers.nextDue();
  }

  private void tick() {
    timers.after(TICK, this::tick);
    link.checkSilence(Math.min(requests.maxSilence(), renewals.maxSilenceOfFirst()));
    requests.expire();
    renewals.tick();
    if (link.hasFailedEverywhere()) {
      watches.stopWaiting();
    }
  }

  /**
   * Submits a request about a lock to the connection for its kind, also while the client closes.
   */
  Request send(Request request) {
    return (request.kind.isRenewal() ? renewals.requests : requests).submit(request);
  }

  void withdraw(Request request) {
    renewals.requests.withdraw(request);
    requests.withdraw(request);
  }

  // ---------------------------------------------------------------- the application

  public void submit(Request request) {
    if (onClosed.isPresent()) {
      request.listener.accept(Outcome.closed());
    } else {
      requests.submit(request);
    }
  }

  public Locks locks() {
    return locks;
  }

  public Recipes recipes() {
    return recipes;
  }

  public Probes probes() {
    return probes;
  }

  public Subscription watch(Subscription.Target target, Consumer<WatchEvent> listener) {
    return watches.subscribe(target, listener);
  }

  /** See {@link Subscription#whenBegun}. The task does not wait for the end of an outage. */
  public void whenBegun(Subscription subscription, Runnable task) {
    subscription.whenBegun(task);
    if (isClosed || link.hasFailedEverywhere()) {
      subscription.stopWaiting();
    }
  }

  /** See {@link CurrentValue}. */
  public Subscription observe(String key, Consumer<WatchEvent> listener) {
    return new CurrentValue(this, key, listener).subscription();
  }

  public PrefixMirror mirror(String prefix, PrefixMirror.Listener listener) {
    return new PrefixMirror(this, prefix, listener);
  }

  /**
   * Runs a task in a later step, unless the client is closed by then.
   *
   * @return stops the timer
   */
  public Runnable after(long delay, Runnable task) {
    Timers.Timer timer = timers.timer(task);
    timer.start(Timers.bounded(delay));
    return timer::stop;
  }

  /** Runs a task once the requests of the application that are open now have their outcomes. */
  public void afterOpenRequests(Runnable task) {
    requests.afterOpenOnes(task);
  }

  /** Finishes the open requests and ends the session, as far as {@link #CLOSE_TIMEOUT} allows. */
  public void close(Runnable then) {
    onClosed = Optional.of(then);
    timers.after(CLOSE_TIMEOUT, this::finishClosing);
  }

  private void finishClosing() {
    if (!isClosed) {
      isClosed = true;
      link.close();
      watches.stopWaiting();
      probes.close();
      renewals.close();
      timers.stopAll();
      renewals.requests.close(() -> {});
      requests.close(() -> {});
      onClosed.orElseThrow().run();
    }
  }

  /** A wait that retries has no exception to show. */
  void warnOfRetry(String action, Outcome failure) {
    warn("The client cannot " + action + ", and retries: " + failure.reason());
  }

  void warnOfExpiry(String lock) {
    warn("The lock " + lock + " was not renewed in time" + renewals.diagnosis().details());
  }

  /** One outage can hit thousands of locks, so it logs only the first in each interval. */
  void warn(String text) {
    if (timers.now() >= nextWarning && onClosed.isEmpty()) {
      nextWarning = timers.now() + WARNING_INTERVAL;
      environment.warn(text);
    }
  }

  private final class LinkEvents implements Link.Listener {
    /** The watches go first, so that they see the writes that the application sent after them. */
    @Override
    public void connected() {
      watches.connected();
      renewals.firstConnected();
      probes.sendIfFollowed();
    }

    @Override
    public void disconnected() {
      requests.disconnected();
      renewals.firstDisconnected();
    }

    @Override
    public void storeReplaced() {
      environment.warn("The store has another cluster id: it was restored, or has lost its data");
      requests.storeReplaced();
      watches.storeReplaced();
      renewals.storeReplaced();
    }

    @Override
    public void pushed(Push message) {
      Optional<WatchEvent> event = Watches.eventOf(message);
      event.ifPresent(renewals::pushedOnFirst);
      event.ifPresent(watches::receive);
    }

    @Override
    public void heartbeat() {
      probes.heartbeat();
    }

    @Override
    public boolean isNeeded() {
      return true;
    }
  }
}
