package synod.tools.console;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jline.terminal.Terminal;
import synod.tools.console.cluster.CacheCommand;
import synod.tools.console.cluster.LeasesCommand;
import synod.tools.console.cluster.LinkCommands;
import synod.tools.console.cluster.MemberCommands;
import synod.tools.console.cluster.RepairCommand;
import synod.tools.console.cluster.ReplicaCommands;
import synod.tools.console.cluster.SettingsCommands;
import synod.tools.console.cluster.SlowDiskCommand;
import synod.tools.console.cluster.UpgradeCommand;
import synod.tools.console.explain.ExplainCommands;
import synod.tools.console.keys.LocksCommand;
import synod.tools.console.keys.PrefixCommands;
import synod.tools.console.load.BenchCommand;
import synod.tools.console.load.LoadCommand;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;
import synod.tools.console.store.StoreCommands;
import synod.tools.console.top.TopCommand;
import synod.tools.console.trace.TraceCommand;

/** Assembles the commands of a console. */
public final class Commands {
  private final ClusterClient client;
  private final Screen screen;
  private final Launcher launcher;
  private final CommandTable table = new CommandTable();
  private final StoreCommands store;
  private final Dispatcher dispatcher;
  private final TopCommand top;
  private final Transfers transfers;
  private ConsoleCommand.Waiter waiter = CountDownLatch::await;
  private Optional<Question> question = Optional.empty();
  private boolean ended;

  /**
   * The files of an installation that a console needs.
   *
   * @param script starts and stops replicas; {@link Launcher#NONE} if they run elsewhere
   * @param run the directory for the command history and for pictures
   */
  public record Locations(Path script, Path run) {}

  public Commands(
      ClusterClient client, Screen screen, Locations locations, Transfers.Factory transfers) {
    Path run = locations.run();
    this.client = client;
    this.screen = screen;
    this.launcher = new Launcher(locations.script(), screen);
    this.store = new StoreCommands(client, screen, text -> question.isEmpty() || ask(text));
    this.dispatcher = new Dispatcher(client, screen, table, store);
    this.top = new TopCommand(client, screen, launcher);
    this.transfers = transfers.of(client, screen, launcher, this::ask);
    new DataCommands(client, screen, launcher).all().forEach(this::add);
    new PrefixCommands(client, screen, this::ask).all().forEach(this::add);
    add(new LocksCommand(client, screen).command());
    this.transfers.commands().forEach(this::add);
    new ReplicaCommands(client, screen, launcher, this.transfers::printUnfinished)
        .all()
        .forEach(this::add);
    new LinkCommands(client, screen).all().forEach(this::add);
    add(new SlowDiskCommand(client, screen).command());
    new MemberCommands(client, screen).all().forEach(this::add);
    add(
        new RepairCommand(client, screen, launcher, run, table.find("member").orElseThrow()::run)
            .command());
    new SettingsCommands(client, screen).all().forEach(this::add);
    add(new CacheCommand(client, screen).command());
    add(new LeasesCommand(client, screen).command());
    add(new UpgradeCommand(client, screen).command());
    new ConnectionCommands(client, screen, done -> waiter.await(done)).all().forEach(this::add);
    new ExplainCommands(client, screen).all().forEach(this::add);
    add(top.command());
    add(new LoadCommand(client, screen, run, done -> waiter.await(done)).command());
    add(new BenchCommand(client, screen, run).command());
    add(new TraceCommand(client, screen, done -> waiter.await(done)).command());
    add(
        "demo",
        List.of(),
        "crashes and failover under load, in a minute",
        arguments -> new Demo(client, screen, launcher).run());
    dispatcher.help().commands().forEach(this::add);
    add(
        "exit",
        List.of(),
        "leave the console; the replicas keep running",
        arguments -> ended = true);
  }

  private void add(
      String name, List<String> parameters, String summary, ConsoleCommand.Action action) {
    add(new ConsoleCommand(name, parameters, summary, action));
  }

  private void add(ConsoleCommand command) {
    table.add(command);
  }

  List<String> names() {
    return table.names();
  }

  /** The declarations of the console's own commands. */
  public List<ConsoleCommand> all() {
    return table.all();
  }

  /** The words that the Tab key offers after these. */
  public List<String> completions(List<String> words) {
    return new Completion(client, table, store.table()).after(words);
  }

  StoreCommands store() {
    return store;
  }

  ClusterClient client() {
    return client;
  }

  Launcher launcher() {
    return launcher;
  }

  Transfers transfers() {
    return transfers;
  }

  boolean ended() {
    return ended;
  }

  /** Replaces how long commands wait for their end or for the user. */
  public void waitWith(ConsoleCommand.Waiter other) {
    waiter = other;
  }

  /** Enables the live view on a terminal. */
  void useTerminal(Terminal terminal) {
    top.useTerminal(terminal);
    transfers.finishOnEnter(() -> Prompt.hasEnter(terminal));
    askWith(text -> Prompt.ask(terminal, text));
  }

  /** Replaces how the user is asked. */
  public void askWith(Question other) {
    question = Optional.of(other);
  }

  private boolean ask(String text) throws ConsoleCommand.Failed {
    return question.filter(user -> !screen.isJson()).orElse(Question.NOBODY).ask(text);
  }

  // ---------------------------------------------------------------- running a line

  /** Runs one line. Returns false and prints the reason if it fails. */
  public boolean run(String line) {
    return dispatcher.run(line);
  }

  /** Runs a command whose arguments are known, as from a command line. */
  boolean run(List<String> words) {
    return dispatcher.run(words);
  }

  /** From now on, {@link ScriptRules} apply. */
  void beginScript() {
    dispatcher.beginScript();
  }

  /**
   * Whether Java could decode what was typed at the prompt or on the command line. Otherwise it has
   * replaced some bytes, and this prints the reason.
   */
  boolean isText(String typed) {
    boolean isText = typed.indexOf('\ufffd') < 0;
    if (!isText) {
      store.lineFailed(Dispatcher.commandOf(typed));
      screen.printError(
          "a letter is not in the encoding of the locale: use a terminal and a locale in UTF-8, or"
              + " write its bytes as \\xHH");
    }
    return isText;
  }

  /** Whether the quotes and escapes of a line are in order. */
  boolean canSplit(String line) {
    return dispatcher.split(line).error().isEmpty();
  }
}
