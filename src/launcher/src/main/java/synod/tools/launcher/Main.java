package synod.tools.launcher;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import synod.base.StoreException;
import synod.base.UserText;
import synod.client.Endpoint;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.replica.platform.EarlierCluster;
import synod.system.Signals;
import synod.system.Terminal;
import synod.tools.console.load.LoadCommand;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.RawText;
import synod.tools.offline.Surroundings;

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
      System.exit(
          new Main()
              .run(
                  Boolean.getBoolean("synod.maven-console")
                      ? MavenConsole.arguments(System.getProperties())
                      : commandLine));
    } catch (Refused e) {
      end(e.exitCode(), Endpoint.hidePasswords(String.valueOf(e.getMessage())));
    } catch (WrongUse e) {
      end(Refused.WRONG_USE, Endpoint.hidePasswords(e.getMessage()));
    } catch (StoreException | Signals.NotSent e) {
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
    if (!Installation.isCalledByScript()) {
      System.setProperty("synod.called", installation.command());
    }
    CommandLine line = CommandLine.parse(List.of(commandLine), installation.name());
    Options options = line.options();
    List<String> operands = options.operands();
    boolean waits = !options.flag(NO_WAIT);
    switch (line.command()) {
      case "" -> {
        return everything();
      }
      case "start" -> start(ids(operands), waits);
      case "join" -> join(ids(operands), waits);
      case "bootstrap" -> bootstrap(operands.get(0));
      case "preflight" -> preflight(operands);
      case "stop" -> stop(ids(operands));
      case "restart" -> {
        return options.flag("--rolling") ? restartInTurn() : restart(ids(operands), waits);
      }
      case "kill" -> replicas().kill(id(operands.get(0)));
      case "pause" -> replicas().pause(id(operands.get(0)));
      case "resume" -> replicas().resume(id(operands.get(0)));
      case "logs" ->
          Logs.print(installation, replicas(), operands.isEmpty() ? "" : id(operands.get(0)));
      case "clean" -> clean(options.flag(Clean.YES));
      case "help" -> help(operands.isEmpty() ? "" : operands.get(0));
      case "version" ->
          System.out.println(new BuildInfo(installation.home(), installation.jar()).line());
      // For the build of the container image.
      case "archives" -> prepareArchives();
      // For run-cluster.sh, which builds only while nothing runs.
      case "runs" -> {
        processes.endIdleTraining();
        return processes.all().isEmpty() ? 1 : 0;
      }
      default -> {
        return runProgram(line);
      }
    }
    return 0;
  }

  /** The commands whose exit code is that of another program. */
  private int runProgram(CommandLine line) throws Refused, IOException, WrongUse {
    Programs programs = new Programs(installation);
    List<String> arguments = line.arguments();
    Consoles consoles =
        new Consoles(installation, line.target(installation.variable(ConsoleTarget.VARIABLE)));
    return switch (line.command()) {
      case "reload" -> line.options().flag("--pid") ? reloadBySignal(line) : consoles.run(line);
      case "export" -> {
        if (line.options().operands().size() == 1) {
          yield consoles.run(line);
        }
        line.requireNoConsole("the export of a backup");
        yield DashArguments.run(arguments, 1, programs::export);
      }
      case "demo", "bench" -> {
        if (consoles.target().isConfigured() && processes.all().isEmpty()) {
          requireSeconds(line.options().operands());
          start(List.of(), true);
        }
        yield consoles.run(line);
      }
      case "replica" -> {
        PrintStream out = System.out;
        if (Installation.isCalledByScript()) {
          System.setOut(System.err); // the script reads the command line from the standard output
        }
        Jvm.heap(installation).requireMemory();
        // Not in the background: a supervisor expects one process, which may take all memory.
        prepareArchives();
        yield programs.replica(arguments.get(0), out);
      }
      case "train" -> {
        // The launcher's archive also needs the classes that start a replica.
        Jvm.replicaLine(installation, HeapOptions.Share.ALONE, "1", List.of());
        yield consoles.run(line);
      }
      case "restore" -> DashArguments.run(arguments, 0, programs::restore);
      case "backups" -> DashArguments.run(arguments, 0, programs::backups);
      case "recover" -> programs.recover(arguments);
      case "migrate" -> DashArguments.run(arguments, 0, programs::migrate);
      case "certificates" -> programs.certificates(arguments);
      case "simulate", "compare", "check" ->
          DashArguments.run(arguments, 0, given -> programs.simulator(line.command(), given));
      default -> consoles.run(line);
    };
  }

  /** Refuses a wrong duration of {@code bench} before any replica is started for it. */
  private static void requireSeconds(List<String> operands) throws WrongUse {
    try {
      for (String seconds : operands) {
        LoadCommand.parseSeconds(RawText.encode(seconds));
      }
    } catch (ConsoleCommand.Failed e) {
      throw new WrongUse(e.getMessage());
    }
  }

  private void prepareArchives() throws IOException {
    new ClassArchives(installation, HeapOptions.Share.ALONE).prepare(startLimit);
  }

  /** For a service manager, which has no password, and must hear of an invalid file. */
  private int reloadBySignal(CommandLine line) throws Refused, IOException, WrongUse {
    line.requireNoConsole("--pid");
    String pid = line.options().text("--pid").orElseThrow();
    installation.settings();
    Signals.requireHangUp();
    Signals.hangUp(StartedProcesses.replica(pid));
    System.out.println("the replica reads its file again; its log says what has changed");
    return 0;
  }

  private Refused usage(String format) {
    return new Refused(Refused.WRONG_USE, format.replace("%s", installation.name()));
  }

  private Replicas replicas() throws Refused {
    return new Replicas(installation, installation.settings(), startLimit);
  }

  /** Checks all names of replicas, so that a wrong one is refused before any replica is touched. */
  private List<String> ids(List<String> names) throws Refused {
    return members(names).stream().map(member -> member.id().toString()).toList();
  }

  private String id(String name) throws Refused {
    return name.equalsIgnoreCase("leader") ? configured().leader() : name;
  }

  private Consoles configured() {
    return new Consoles(installation, ConsoleTarget.CONFIGURED);
  }

  private Settings settingsToStart() throws Refused {
    if (!installation.variable("SYNOD_DATA").isEmpty()) {
      throw usage(
          "SYNOD_DATA is one replica's directory: use it with '%s replica N', and SYNOD_RUN here");
    }
    return installation.settingsToStart();
  }

  private void start(List<String> wanted, boolean waits) throws Refused, IOException {
    Settings settings = settingsToStart();
    settings.warnings().forEach(warning -> System.err.println("warning: " + warning));
    Replicas replicas = new Replicas(installation, settings, startLimit);
    List<String> ids = wanted.isEmpty() ? replicas.ids() : wanted;
    replicas.start(ids, waits);
    new ClassArchives(installation, replicas.share(ids.get(0))).prepareInBackground();
  }

  private void preflight(List<String> names) throws Refused, IOException {
    Settings settings = installation.settingsToStart();
    settings.warnings().forEach(warning -> System.err.println("warning: " + warning));
    Preflight preflight = new Preflight(installation, settings);
    List<Settings.Member> members = names.isEmpty() ? preflight.ofThisMachine() : members(names);
    preflight.require(members);
    for (Settings.Member member : members) {
      System.out.println(
          "replica " + member.id() + ": Java, settings, certificates and memory are in order");
    }
  }

  private List<Settings.Member> members(List<String> names) throws Refused {
    List<Settings.Member> members = new ArrayList<>();
    for (String name : names) {
      members.add(replicas().member(id(name)));
    }
    return members.stream().distinct().toList();
  }

  /** Stops nothing that could not start again. */
  private int restart(List<String> wanted, boolean waits) throws Refused, IOException {
    Settings settings = settingsToStart();
    new Preflight(installation, settings)
        .require(wanted.isEmpty() ? settings.replicas() : members(wanted));
    boolean restartsAll = wanted.isEmpty() || wanted.size() == settings.replicas().size();
    if (!restartsAll && configured().losesQuorumWithout(wanted)) {
      System.err.println(
          "warning: there is no quorum without replica "
              + String.join(" ", wanted)
              + ", so the store does not serve during this restart");
    }
    stop(wanted);
    start(wanted, waits);
    return 0;
  }

  private int restartInTurn() throws Refused, IOException {
    Settings settings = installation.settingsToStart();
    new Replicas(installation, settings, startLimit).needAll();
    new Preflight(installation, settings).require(settings.replicas());
    return configured().run("rolling");
  }

  private void join(List<String> wanted, boolean waits) throws Refused, IOException {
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

  private void stop(List<String> wanted) throws Refused, IOException {
    if (!wanted.isEmpty()) {
      for (String id : wanted) {
        replicas().stop(id);
      }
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

  private void clean(boolean isConfirmed) throws Refused, IOException {
    Clean clean = new Clean(installation.run());
    if (!isConfirmed) {
      clean.requireConsent(Consoles.person());
    }
    Replicas.stopAll(installation);
    DataInUse.refuseAny(installation.run());
    List<Path> left = clean.delete();
    giveUpBackups();
    System.out.println("deleted data and logs in " + installation.run());
    left.forEach(file -> System.out.println("kept " + UserText.inLine(file.toString())));
  }

  /** The next start creates a cluster, although the backups of the deleted one stay. */
  private void giveUpBackups() throws IOException {
    try {
      Settings settings =
          Settings.loadForTool(installation.configuration(), installation.environment());
      if (settings.store().own().orElse(settings.store().data()).startsWith(installation.run())) {
        new EarlierCluster(settings).giveUpBackups();
      }
    } catch (BadSettings invalid) {
      // Without a configuration no backup directory is known.
    }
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
      return configured().run("console");
    }
    // Nothing there means that nobody pipes commands. A pipe that stays open must not block.
    if (hasInput()) {
      return configured().run("script");
    }
    configured().run("status");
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
}
