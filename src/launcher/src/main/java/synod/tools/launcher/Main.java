package synod.tools.launcher;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.base.StoreException;
import synod.base.UserText;
import synod.client.Endpoint;
import synod.config.Settings;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleSession;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.offline.Surroundings;
import synod.tools.transfer.TransferCommands;

/**
 * The commands of {@code run-cluster.sh} and of {@code java -jar target/synod.jar}. {@link
 * HelpTable} describes them.
 */
public final class Main {
  private static final String START_SECONDS = "60";
  private static final String NO_WAIT = "--no-wait";

  private final Installation installation = Installation.find();
  private final StartedProcesses processes = new StartedProcesses(installation.run());
  private final Duration startLimit;

  /** Empty if the console talks to the configured replicas. */
  private Optional<String> url = Optional.empty();

  private Main() throws Refused {
    String seconds = installation.variable("SYNOD_START_TIMEOUT");
    try {
      this.startLimit =
          Duration.ofSeconds(Long.parseLong(seconds.isEmpty() ? START_SECONDS : seconds));
    } catch (NumberFormatException e) {
      throw new Refused(
          Refused.WRONG_USE, "SYNOD_START_TIMEOUT is a number of seconds, not '" + seconds + "'");
    }
  }

  public static void main(String[] commandLine) {
    try {
      System.exit(new Main().run(commandLine));
    } catch (Refused e) {
      end(e.exitCode(), Endpoint.hidePasswords(String.valueOf(e.getMessage())));
    } catch (WrongUse e) {
      end(Refused.WRONG_USE, Endpoint.hidePasswords(e.getMessage()));
    } catch (StoreException e) {
      end(Refused.FAILED, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      end(Refused.FAILED, e.toString());
    }
  }

  private static void end(int exitCode, String why) {
    System.err.println(Installation.find().name() + ": " + UserText.inLine(why));
    System.exit(exitCode);
  }

  private int run(String[] commandLine) throws Refused, IOException, WrongUse {
    List<String> arguments = new ArrayList<>(List.of(commandLine));
    url = ConsoleTarget.takeUrl(arguments, installation.variable(ConsoleTarget.VARIABLE));
    String command = arguments.isEmpty() ? "" : arguments.remove(0);
    if (arguments.equals(List.of("--help"))) {
      help(command);
      return 0;
    }
    String first =
        arguments.stream().filter(argument -> !argument.equals(NO_WAIT)).findFirst().orElse("");
    switch (command) {
      case "" -> {
        return everything();
      }
      case "start" -> start(arguments);
      case "join" -> join(arguments);
      case "bootstrap" -> bootstrap(first);
      case "stop" -> stop(first);
      case "restart" -> {
        if (first.equals("--rolling")) {
          new Replicas(installation, installation.settingsToStart(), startLimit).needAll();
          return console("rolling", List.of());
        }
        stop(first);
        start(arguments);
      }
      case "kill" -> replicas().kill(first);
      case "pause" -> replicas().pause(first);
      case "resume" -> replicas().resume(first);
      case "logs" -> Logs.print(installation, replicas(), first);
      case "clean" -> clean(arguments);
      case "help", "-h", "--help" -> help(first);
      case "version", "--version" -> System.out.println(installation.version());
      // For the build of the container image.
      case "archives" ->
          new ClassArchives(installation, HeapOptions.Share.ALONE).prepare(startLimit);
      // For run-cluster.sh, which builds only while nothing runs.
      case "runs" -> {
        return processes.all().isEmpty() ? 1 : 0;
      }
      default -> {
        return runProgram(command, arguments);
      }
    }
    return 0;
  }

  /** The commands whose exit code is that of another program. */
  private int runProgram(String command, List<String> arguments)
      throws Refused, IOException, WrongUse {
    Programs programs = new Programs(installation);
    return switch (command) {
      case "status" -> {
        int exitCode = console(command, arguments);
        if (exitCode != 0 && url.isEmpty() && arguments.isEmpty()) {
          Logs.starts(installation.run().resolve("logs")).forEach(System.out::println);
        }
        yield exitCode;
      }
      // For the archive of classes.
      case "train" -> console(command, arguments);
      case "reload" ->
          arguments.size() == 2 && arguments.get(0).equals("--pid")
              ? reloadBySignal(arguments.get(1))
              : console(command, arguments);
      case "export" ->
          arguments.stream().filter(argument -> !argument.equals("--json")).count() > 1
              ? DashArguments.run(arguments, 1, programs::export)
              : console(command, arguments);
      case "console" -> console(Terminal.isComplete() ? "console" : "script", List.of());
      case "exec" -> {
        if (arguments.isEmpty()) {
          throw usage("exec needs commands, such as: %s exec 'put a 1' 'get a'");
        }
        yield console("exec", arguments);
      }
      case "demo", "bench" -> {
        if (url.isEmpty() && processes.all().isEmpty()) {
          start(List.of(), true);
        }
        yield console(command, arguments);
      }
      case "replica" -> {
        PrintStream out = System.out;
        if (Installation.isCalledByScript()) {
          System.setOut(System.err); // the script reads the command line from the standard output
        }
        require(arguments.size() == 1, "which replica?", command);
        new ClassArchives(installation, HeapOptions.Share.ALONE).prepare(startLimit);
        yield programs.replica(arguments.get(0), out);
      }
      case "restore" -> {
        require(!arguments.isEmpty(), "which backup?", command);
        yield DashArguments.run(arguments, 0, programs::restore);
      }
      case "backups" -> DashArguments.run(arguments, 0, programs::backups);
      case "recover" -> programs.recover(arguments);
      case "migrate" -> DashArguments.run(arguments, 0, programs::migrate);
      case "certificates" -> {
        require(!arguments.isEmpty(), "which directory?", command);
        yield programs.certificates(arguments);
      }
      case "simulate", "compare", "check" -> {
        require(!command.equals("check") || arguments.size() == 1, "which history?", command);
        yield DashArguments.run(arguments, 0, given -> programs.simulator(command, given));
      }
      default -> {
        if (ConsoleTarget.takesUrl(command)) {
          yield console(command, arguments);
        }
        throw usage(
            "there is no command '"
                + command
                + "': '%s help' names them all; 'exec' runs those of the console");
      }
    };
  }

  /** For a service manager, which has no password, and must hear of an invalid file. */
  private int reloadBySignal(String pid) throws Refused, IOException {
    installation.settings();
    StartedProcesses.signal("HUP", StartedProcesses.replica(pid));
    System.out.println("the replica reads its file again; its log says what has changed");
    return 0;
  }

  private void require(boolean isRight, String problem, String command) throws Refused {
    if (!isRight) {
      throw usage(problem + " usage: %s " + HelpTable.synopsis(command));
    }
  }

  private Refused usage(String format) {
    return new Refused(Refused.WRONG_USE, format.replace("%s", installation.name()));
  }

  private Replicas replicas() throws Refused {
    return new Replicas(installation, installation.settings(), startLimit);
  }

  private void start(List<String> arguments) throws Refused, IOException, WrongUse {
    Options options = HelpTable.options("start", arguments);
    boolean waits = !options.flag(NO_WAIT);
    start(options.rest(HelpTable.synopsis("start")), waits);
  }

  private void start(List<String> wanted, boolean waits) throws Refused, IOException {
    if (!installation.variable("SYNOD_DATA").isEmpty()) {
      throw usage(
          "SYNOD_DATA is one replica's directory: use it with '%s replica N', and SYNOD_RUN here");
    }
    Settings settings = installation.settingsToStart();
    settings.warnings().forEach(warning -> System.err.println("warning: " + warning));
    Replicas replicas = new Replicas(installation, settings, startLimit);
    for (String id : wanted) {
      replicas.member(id);
    }
    List<String> ids = wanted.isEmpty() ? replicas.ids() : wanted;
    new ClassArchives(installation, replicas.share(ids.get(0))).prepare(startLimit);
    replicas.start(ids, waits);
  }

  private void join(List<String> arguments) throws Refused, IOException, WrongUse {
    Options options = HelpTable.options("join", arguments);
    boolean waits = !options.flag(NO_WAIT);
    List<String> wanted = options.rest(HelpTable.synopsis("join"));
    require(!wanted.isEmpty(), "which replica joins?", "join");
    installation.environment().put(Settings.JOIN, "true");
    start(wanted, waits);
    Replicas replicas = replicas();
    StringBuilder members = new StringBuilder();
    for (String id : wanted) {
      members.append(' ').append(ConsoleTarget.asMember(replicas.member(id)));
    }
    System.out.printf(
        Locale.ROOT,
        "It has no vote yet. Make it a member with:%n  %s exec 'member add%s'%n"
            + "If it is one, and its disk was lost, let it vote on the new disk with:%n"
            + "  %s exec 'member replace %s'%n",
        installation.command(),
        members,
        installation.command(),
        String.join(" ", wanted));
  }

  private void stop(String id) throws Refused, IOException {
    if (!id.isEmpty()) {
      replicas().stop(id);
      return;
    }
    if (processes.all().isEmpty()) {
      for (Settings.Member member : membersIfValid()) {
        replicas().refuseStranger(member);
      }
    }
    Replicas.stopAll(installation);
  }

  private List<Settings.Member> membersIfValid() {
    try {
      return installation.settings().replicas();
    } catch (Refused invalid) {
      return List.of();
    }
  }

  private void bootstrap(String id) throws Refused {
    Bootstrap.run(installation.settings(), replicas().member(id).id(), Surroundings.ofProcess());
  }

  private void clean(List<String> arguments) throws Refused, IOException, WrongUse {
    Options options = HelpTable.options("clean", arguments);
    boolean isConfirmed = options.flag(Clean.YES);
    List<String> rest = options.rest(HelpTable.synopsis("clean"));
    require(rest.isEmpty(), "clean deletes the data of all replicas;", "clean");
    Clean clean = new Clean(installation.run());
    if (!isConfirmed) {
      clean.requireConsent(Terminal.person());
    }
    Replicas.stopAll(installation);
    DataInUse.refuseAny(installation.run());
    List<Path> left = clean.delete();
    System.out.println("deleted data and logs in " + installation.run());
    left.forEach(file -> System.out.println("kept " + UserText.inLine(file.toString())));
  }

  private void help(String command) {
    System.out.print(
        HelpTable.help(command)
            .replace("run-cluster.sh", installation.scriptName())
            .replace("target/synod.jar", installation.jarName())
            .replace("(conf/synod.conf)", "(" + installation.configuration() + ")")
            .replace("(run)", "(" + installation.run() + ")"));
  }

  /** Starts all replicas, then does commands on the standard input, or opens the console. */
  private int everything() throws Refused, IOException {
    start(List.of(), true);
    if (Terminal.isComplete()) {
      return console("console", List.of());
    }
    // Nothing there means that nobody pipes commands. A pipe that stays open must not block.
    if (hasInput()) {
      return console("script", List.of());
    }
    console("status", List.of());
    String tls =
        ConsoleTarget.certificates(installation.settings())
            .map(d -> " --tls --cacert " + UserText.quoteForShell(d + "/ca.pem"))
            .orElse("");
    System.out.printf(
        Locale.ROOT,
        "%nThe replicas run in the background. Go on with:%n"
            + "  %1$s console                       a console%n"
            + "  %1$s exec 'put a 1' 'get a'        commands%n"
            + "  redis-cli -p %2$s%3$s get a            any Redis client, on any replica%n"
            + "  %1$s stop                          end%n",
        installation.command(),
        installation.settings().replicas().get(0).listen().clientPort(),
        tls);
    return 0;
  }

  private static boolean hasInput() {
    try {
      return System.in.available() > 0;
    } catch (IOException e) {
      return false; // it is closed
    }
  }

  private int console(String mode, List<String> arguments) throws Refused, IOException {
    Path script = url.isEmpty() ? installation.script() : Launcher.NONE;
    ClusterClient client = ConsoleTarget.client(url, installation);
    var locations = new Commands.Locations(script, installation.run());
    return new ConsoleSession(client, Terminal.screen(), locations, TransferCommands::new)
        .run(mode, arguments);
  }
}
