package synod.tools.sim.output;

import java.io.Console;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import synod.base.UserText;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.store.log.Outcome;
import synod.system.Terminal;
import synod.tools.sim.script.Script;
import synod.tools.sim.world.CommandArguments;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/** Writes a line for each message, event and applied slot of a run, with the time in ms. */
public final class Transcript implements Observer {
  private final Consumer<String> lines;
  private LongSupplier clock = () -> 0;

  public Transcript(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public void worldStarts(World world) {
    clock = world.timeline()::now;
  }

  private void line(String text) {
    long micros = clock.getAsLong();
    lines.accept(
        String.format(
            Locale.ROOT, "%6d.%03d %s", micros / 1_000, micros % 1_000, UserText.inLine(text)));
  }

  @Override
  public void received(SimulatedReplica at, Envelope<?> envelope, long number) {
    line(CommandArguments.withRoute(envelope));
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    line(at.self() + "     * " + text(event));
  }

  @Override
  public void clientIsTold(SimulatedReplica at, String put, Outcome outcome) {
    line(
        "-- the client of "
            + at.self()
            + " is told "
            + CommandArguments.text(outcome)
            + ": "
            + put);
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    line(at.self() + "     applies " + slot + " " + CommandArguments.text(batch));
  }

  @Override
  public void processStarted(SimulatedReplica at) {
    line(at.self() + " begins: " + at);
  }

  @Override
  public void logged(Supplier<String> text) {
    line(text.get());
  }

  /** Different hosts give different reasons for a crash, so the reason is left out. */
  private static String text(Event event) {
    return event instanceof Event.RoleCrashed crashed
        ? crashed.role() + " crashes"
        : CommandArguments.text(event);
  }

  /**
   * Prints a transcript line by line, and waits for Enter after each line. If the script has a
   * {@code watch}, only the lines from there to the {@code look-away} are printed. After {@code q}
   * and Enter it no longer waits.
   */
  public static final class Stepper implements Consumer<String>, Observer {
    private final PrintStream out;
    private final Supplier<Optional<String>> input;
    private boolean prints;
    private boolean waits = true;

    /** {@code input} waits for a line; empty at the end of the input. */
    public Stepper(PrintStream out, Script script, Supplier<Optional<String>> input) {
      this.out = out;
      this.input = input;
      this.prints = !script.hasWatch();
      out.println("Enter: the next line; q and Enter: all the rest");
    }

    /**
     * The lines that are typed at the terminal of this process.
     *
     * @throws IllegalArgumentException if it has no terminal
     */
    public static Supplier<Optional<String>> terminal() {
      Console console =
          Terminal.console()
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "--step waits for Enter and needs a terminal: take --transcript instead"));
      return () -> Optional.ofNullable(console.readLine());
    }

    /** What has to watch the run: the transcript, and this for the bounds of the scene. */
    public List<Observer> observers() {
      return List.of(new Transcript(this), this);
    }

    @Override
    public void recordingSwitched(boolean on) {
      prints = on;
    }

    @Override
    public void accept(String line) {
      if (prints && waits) {
        out.print(line);
        out.flush();
        waits = input.get().filter(word -> !word.equals("q")).isPresent();
      } else if (prints) {
        out.println(line);
      }
    }
  }
}
