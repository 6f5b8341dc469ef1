package synod.tools.console.top;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Terminal;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Daemon;
import synod.tools.console.remote.EventStream;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.top.ReplicaStatus;
import synod.tools.top.View;
import synod.tools.top.ViewLine;

/** {@code top}: the live view, or one frame of it. */
public final class TopCommand {
  private static final Duration ONCE_TIMEOUT = Duration.ofMillis(2500);
  private static final long CHECK_MS = 20;
  private static final int DEFAULT_WIDTH = 100;

  /** {@code once} waits for this many polls, because a rate needs two. */
  private static final int ENOUGH_POLLS = 3;

  private final ClusterClient client;
  private final Screen screen;
  private final Launcher launcher;
  private Optional<Terminal> terminal = Optional.empty();

  public TopCommand(ClusterClient client, Screen screen, Launcher launcher) {
    this.client = client;
    this.screen = screen;
    this.launcher = launcher;
  }

  public ConsoleCommand command() {
    return ConsoleCommand.ofLauncher("top", "the live view; 'once' prints it", this::top);
  }

  public void useTerminal(Terminal one) {
    terminal = Optional.of(one);
  }

  private void top(List<String> arguments) throws ConsoleCommand.Failed {
    if (arguments.equals(List.of("once")) || arguments.equals(List.of("--once"))) {
      printOnce();
    } else if (arguments.isEmpty()) {
      Terminal usable =
          terminal
              .filter(TopScreen::canShow)
              .orElseThrow(() ->
                  new ConsoleCommand.Failed(
                      "the live view needs a terminal (TERM is dumb, or this is a script);"
                          + " 'top once' prints one frame"));
      show(usable);
    } else {
      throw new ConsoleCommand.Failed("usage: top, or top once");
    }
  }

  private void show(Terminal on) throws ConsoleCommand.Failed {
    View view = newView(TopScreen.symbols(on));
    try (Poller poller = new Poller(client, view, true);
        TopKeys keys = new TopKeys(poller::replicas, view, launcher.script());
        TopScreen top = new TopScreen(on, screen.style() != Screen.Style.PLAIN)) {
      poller.start();
      top.run(view, keys);
    } catch (InterruptedIOException e) {
      // The prompt was handling a Ctrl-C while the view opened. That ends the view like any other.
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(
          "the terminal is closed" + (e.getMessage() == null ? "" : ": " + e.getMessage()));
    }
  }

  /** The view would show an outage where only the console lacks a route. */
  private View newView(ViewLine.Symbols symbols) throws ConsoleCommand.Failed {
    if (!client.replicas().stream().allMatch(Address::hasRoute)) {
      throw new ConsoleCommand.Failed(
          "the live view needs a route to every replica; 'status' needs one");
    }
    return new View(client.replicas().stream().map(Address::id).toList(), symbols);
  }

  private void printOnce() throws ConsoleCommand.Failed {
    View view = newView(ViewLine.Symbols.UNICODE);
    try (Poller poller = new Poller(client, view, false)) {
      poller.start();
      new Await(ONCE_TIMEOUT, CHECK_MS).until(() -> view.wasPolled(ENOUGH_POLLS));
    }
    int width = Math.max(View.MIN_WIDTH, screen.width() == 0 ? DEFAULT_WIDTH : screen.width());
    view.stateLines(now(width, View.MIN_HEIGHT)).stream()
        .map(ViewLine::toString)
        .forEach(screen::print);
  }

  static View.Moment now(int width, int height) {
    return new View.Moment(width, height, Poller.timeOfDay(), System.nanoTime());
  }

  /**
   * Polls each replica four times a second and follows its events. Each replica has its own threads
   * and connections, so one that hangs does not delay the others.
   */
  private static final class Poller implements AutoCloseable {
    private static final long PERIOD_MS = 250;
    private static final long MEMBERS_PERIOD_MS = 1000;
    private static final int TIMEOUT_MS = 1000;
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final ClusterClient client;
    private final View view;
    private final boolean withEvents;
    private volatile List<Address> replicas;
    private volatile boolean closed;

    private Poller(ClusterClient of, View view, boolean withEvents) {
      this.replicas = of.replicas();
      this.client = of.another();
      this.view = view;
      this.withEvents = withEvents;
    }

    private void start() {
      replicas.forEach(this::start);
      Daemon.repeat("top-members", () -> !closed, this::followMembers);
    }

    private void start(Address replica) {
      Daemon.repeat("top-" + replica.id(), () -> polls(replica), () -> poll(replica));
      if (withEvents) {
        Daemon.repeat("top-events-" + replica.id(), () -> polls(replica), () -> follow(replica));
      }
    }

    private boolean polls(Address replica) {
      return !closed && replicas.contains(replica);
    }

    private void followMembers() throws InterruptedException {
      TimeUnit.MILLISECONDS.sleep(MEMBERS_PERIOD_MS);
      client.forgetMembers();
      List<Address> before = replicas;
      List<Address> members = client.replicas();
      if (!members.equals(before)) {
        view.follow(members.stream().map(Address::id).toList());
        replicas = members;
        members.stream().filter(member -> !before.contains(member)).forEach(this::start);
      }
    }

    private List<Address> replicas() {
      return replicas;
    }

    private static String timeOfDay() {
      return LocalTime.now(ZoneId.systemDefault()).format(TIME);
    }

    /** Polls on one connection until it fails. */
    private void poll(Address replica) throws InterruptedException {
      try (RespConnection connection = new RespConnection(replica, TIMEOUT_MS)) {
        while (polls(replica)) {
          update(replica, Poll.toStatus(connection.call(Poll.STATUS)));
          TimeUnit.MILLISECONDS.sleep(PERIOD_MS);
        }
      } catch (IOException e) {
        update(replica, Poll.toStatus(e));
      }
    }

    private void update(Address replica, ReplicaStatus status) {
      view.update(replica.id(), status, timeOfDay());
    }

    private void follow(Address replica) throws InterruptedException {
      try (EventStream events =
          new EventStream(List.of(replica), (id, event) -> view.handle(id, event, now(0, 0)))) {
        boolean ended = false;
        while (polls(replica) && !ended) {
          ended = events.ended().await(PERIOD_MS, TimeUnit.MILLISECONDS);
        }
      }
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
