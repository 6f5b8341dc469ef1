package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.tools.diagram.Diagram;
import synod.tools.diagram.Ladder;
import synod.tools.sim.output.Recording;
import synod.tools.sim.output.Transcript;
import synod.tools.sim.script.Script;
import synod.tools.sim.world.Observer;

/** The output of one run: a transcript, at once or line by line, and diagrams. */
final class RunOutput {
  /** A longer sentence would not fit above three replicas. */
  private static final Pattern FIRST_SENTENCE = Pattern.compile("# (.{1,64}?)\\.\\s");

  private final SimulateOptions options;
  private final PrintStream out;
  private final Optional<Path> svg;
  private final Recording recording;
  private final List<Observer> observers = new ArrayList<>();

  /**
   * Prepares the output before the run.
   *
   * @throws IllegalArgumentException if the diagram cannot be written, or no terminal can step
   */
  RunOutput(Script script, SimulateOptions options, PrintStream out) {
    this.options = options;
    this.out = out;
    this.svg = options.output().svg().map(RunOutput::writableSvg);
    this.recording = new Recording(script);
    if (options.output().step()) {
      Supplier<Optional<String>> terminal = Transcript.Stepper.terminal();
      observers.addAll(new Transcript.Stepper(out, script, terminal).observers());
    } else if (options.output().transcript()) {
      observers.add(new Transcript(out::println));
    }
    if (svg.isPresent() || options.output().ladder()) {
      observers.add(recording);
    }
  }

  List<Observer> observers() {
    return observers;
  }

  /** The file of a {@code --svg}. A run may take long, so a wrong name is refused before it. */
  static Path writableSvg(String name) {
    Path path = Path.of(name);
    Path parent = path.toAbsolutePath().getParent();
    if (parent == null || !Files.isDirectory(parent)) {
      throw new IllegalArgumentException("--svg " + name + ": there is no directory " + parent);
    }
    boolean writable =
        Files.exists(path)
            ? Files.isRegularFile(path) && Files.isWritable(path)
            : Files.isWritable(parent);
    if (!writable) {
      throw new IllegalArgumentException("--svg " + name + ": it cannot be written");
    }
    return path;
  }

  /** Draws the diagrams after the run. */
  void finish() {
    if (options.output().ladder()) {
      Ladder.lines(recording.entries()).forEach(out::println);
    }
    svg.ifPresent(this::draw);
  }

  private void draw(Path path) {
    try {
      var everything = new Diagram.Options(title(), OptionalLong.empty(), false);
      Files.writeString(path, Diagram.svg(recording.entries(), everything));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + path, e);
    }
    out.println("the diagram is in " + path);
  }

  private String title() throws IOException {
    Optional<String> script = options.script();
    return script.isPresent()
        ? titleOf(Path.of(script.get()))
        : "The simulator runs seed " + options.seed().orElse(0L);
  }

  /** The first sentence of the comment with which a script begins; without one, the file's name. */
  private static String titleOf(Path script) throws IOException {
    Matcher sentence = FIRST_SENTENCE.matcher(new String(Files.readAllBytes(script), UTF_8));
    return sentence.lookingAt() ? sentence.group(1) : "The simulator runs " + script.getFileName();
  }
}
