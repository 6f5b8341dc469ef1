package synod.tools.console.top;

import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import synod.tools.console.cluster.ReplicaCommands;
import synod.tools.console.load.LoadCommand;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Daemon;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.load.LoadPlan;
import synod.tools.load.LoadRun;
import synod.tools.top.View;

/**
 * The keys of the live view. Their actions run one after the other on a thread of their own, so
 * that the view keeps moving, and report to the bottom of the view.
 */
final class TopKeys implements AutoCloseable {
  static final int UP = -10;
  static final int DOWN = -11;
  static final int ESCAPE = 27;

  private static final int CTRL_C = 3;
  private static final int TIMEOUT_MS = 1000;

  private final Supplier<List<Address>> replicas;
  private final View view;
  private final Launcher launcher;
  private final Load load;
  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(task -> Daemon.create("top-actions", task));
  private int pendingKey;

  private interface Action {
    String run() throws ConsoleCommand.Failed;
  }

  TopKeys(Supplier<List<Address>> replicas, View view, Path script) {
    this.replicas = replicas;
    this.view = view;
    this.load = new Load(replicas);
    this.launcher = new Launcher(script, new Screen(messageStream(view), 0, Screen.Style.PLAIN));
  }

  /** Shows each line that is printed at the bottom of the view. */
  private static PrintStream messageStream(View view) {
    StringBuilder line = new StringBuilder();
    OutputStream out =
        new OutputStream() {
          @Override
          public void write(int b) {
            if (b == '\n') {
              view.showMessage(line.toString());
              line.setLength(0);
            } else {
              line.append((char) b);
            }
          }
        };
    return new PrintStream(out, true, StandardCharsets.US_ASCII);
  }

  // ---------------------------------------------------------------- keys

  /** Handles a key. Returns false if it ends the view. */
  boolean press(int key) {
    int first = pendingKey;
    pendingKey = 0;
    if (key == 'q' || key == CTRL_C) {
      return false;
    }
    if (key == ESCAPE) {
      view.showMessage("");
    } else if (first == 'k') {
      kill(key);
    } else if (first == 'c') {
      crash(key);
    } else if (first == 'x') {
      cutOrHeal(key);
    } else {
      pressFirst(key);
    }
    return true;
  }

  private void pressFirst(int key) {
    int replica = view.selected();
    switch (key) {
      case 's' ->
          launch("replica " + replica + " starts", "start", String.valueOf(replica), "--no-wait");
      case 'z' -> pauseOrResume(replica);
      case 't' -> elect(replica);
      case 'o' -> execute(load::toggle);
      case 'h' -> healAll();
      case '?' -> view.toggleHelp();
      case 'k' -> awaitSecondKey(key, "kill -9 the process of replica " + replica + "? y or n");
      case 'c' -> awaitSecondKey(key, "crash which role of replica " + replica + "? p a l e");
      case 'x' ->
          awaitSecondKey(key, "cut or heal the link from " + replica + " to which replica?");
      case UP -> view.moveSelection(-1);
      case DOWN -> view.moveSelection(1);
      default -> {
        if (key >= '1' && key <= '9') {
          view.select(key - '0');
        }
      }
    }
  }

  private void awaitSecondKey(int key, String question) {
    pendingKey = key;
    view.showMessage(question);
  }

  // ---------------------------------------------------------------- actions

  private void execute(Action action) {
    executor.execute(() -> {
      try {
        view.showMessage(action.run());
      } catch (ConsoleCommand.Failed e) {
        view.showMessage("error: " + e.getMessage());
      }
    });
  }

  private void crash(int key) {
    int replica = view.selected();
    ReplicaCommands.ROLES.stream()
        .filter(role -> role.charAt(0) == key)
        .findFirst()
        .ifPresentOrElse(
            role ->
                execute(() -> {
                  call(replica, "SYNOD", "CRASH", role);
                  return "the " + role + " of replica " + replica + " crashes";
                }),
            () -> view.showMessage("a role is p, a, l or e"));
  }

  /** Who knows vi presses k to move up. */
  private void kill(int key) {
    int replica = view.selected();
    if (key == 'y') {
      launch("replica " + replica + " is killed", "kill", String.valueOf(replica));
    } else {
      view.showMessage("replica " + replica + " is not killed");
    }
  }

  private void pauseOrResume(int replica) {
    boolean paused = view.isSilent(replica);
    launch(
        "replica " + replica + (paused ? " goes on" : " is paused; z resumes it"),
        paused ? "resume" : "pause",
        String.valueOf(replica));
  }

  private void launch(String message, String... arguments) {
    view.showMessage("...");
    execute(() -> {
      launcher.run(List.of(arguments));
      return message;
    });
  }

  private void cutOrHeal(int key) {
    int replica = view.selected();
    int peer = key - '0';
    if (peer < 1 || peer > 9 || peer == replica) {
      view.showMessage("type the number of another replica");
      return;
    }
    String action = view.isCut(replica, peer) ? "HEAL" : "CUT";
    execute(() -> {
      call(replica, "SYNOD", action, String.valueOf(peer));
      call(peer, "SYNOD", action, String.valueOf(replica));
      return "link " + replica + "-" + peer + (action.equals("CUT") ? " is cut" : " is healed");
    });
  }

  private void healAll() {
    execute(() -> {
      Poll.ask(replicas.get(), TIMEOUT_MS, "SYNOD", "HEAL");
      return "all links and disks of the replicas that answer are healed";
    });
  }

  private void elect(int replica) {
    execute(() -> {
      call(replica, "SYNOD", "ELECT");
      return "replica " + replica + " starts an election; another leads if it knows as much";
    });
  }

  private void call(int replica, String... command) throws ConsoleCommand.Failed {
    List<Address> one = replicas.get().stream().filter(address -> address.id() == replica).toList();
    RespReply reply = Poll.ask(one, TIMEOUT_MS, command).get(replica);
    if (reply == null) {
      throw new ConsoleCommand.Failed("replica " + replica + " does not answer");
    }
    reply.orFail();
  }

  /** Completes the actions that were begun, and ends the load. */
  @Override
  public void close() {
    execute(() -> {
      load.stop();
      return "";
    });
    executor.shutdown();
  }

  /** A small load that a key turns on and off. Not thread-safe. */
  private static final class Load {
    private static final LoadPlan PLAN =
        new LoadPlan(LoadPlan.Kind.PUT, 4, LoadPlan.MAX_SECONDS, 100);

    private final Supplier<List<Address>> replicas;
    private Optional<LoadRun> run = Optional.empty();

    private Load(Supplier<List<Address>> replicas) {
      this.replicas = replicas;
    }

    private String toggle() throws ConsoleCommand.Failed {
      if (run.isPresent()) {
        stop();
        return "load off, its keys are removed";
      }
      List<InetSocketAddress> addresses = Address.sockets(replicas.get());
      run =
          Optional.of(
              LoadRun.start(PLAN, addresses, replicas.get().get(0).access(), progress -> {}));
      return "load on: " + PLAN.clients() + " clients put";
    }

    private void stop() throws ConsoleCommand.Failed {
      if (run.isPresent()) {
        try {
          run.get().stop();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
        run = Optional.empty();
        new LoadCommand.Keys(new ClusterClient(replicas.get()), PLAN).remove();
      }
    }
  }
}
