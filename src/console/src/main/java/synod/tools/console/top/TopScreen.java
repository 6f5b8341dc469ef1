package synod.tools.console.top;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.NonBlockingReader;
import synod.tools.top.View;
import synod.tools.top.ViewLine;

/**
 * Draws the live view on the whole terminal and reads its keys. Restores the terminal at the end,
 * also if the console is killed by a signal.
 */
final class TopScreen implements AutoCloseable {
  private static final int FRAME_MS = 250;

  /** The rest of an arrow key follows the escape character at once. */
  private static final int ESCAPE_SEQUENCE_MS = 50;

  private final Terminal terminal;
  private final boolean colour;
  private final Display display;
  private final Attributes savedAttributes;
  private final Terminal.SignalHandler savedHandler;
  private final Terminal.SignalHandler savedInterruptHandler;
  private final AtomicBoolean interrupted = new AtomicBoolean();
  private final AtomicBoolean resized = new AtomicBoolean(true);
  private final AtomicBoolean restored = new AtomicBoolean();
  private final Thread shutdownHook = new Thread(this::restore, "top-restore");

  TopScreen(Terminal terminal, boolean colour) {
    this.terminal = terminal;
    this.colour = colour;
    // Ctrl-C can arrive as a signal too. The handler of the prompt would interrupt this thread,
    // and the next call of the terminal would fail. It may have done so before the view opens.
    this.savedInterruptHandler =
        terminal.handle(Terminal.Signal.INT, signal -> interrupted.set(true));
    if (Thread.interrupted()) {
      interrupted.set(true);
    }
    this.display = new Display(terminal, true);
    this.savedAttributes = terminal.enterRawMode();
    Attributes raw = terminal.getAttributes();
    raw.setLocalFlag(Attributes.LocalFlag.ISIG, false);
    terminal.setAttributes(raw);
    this.savedHandler = terminal.handle(Terminal.Signal.WINCH, signal -> resized.set(true));
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    terminal.puts(Capability.enter_ca_mode);
    terminal.puts(Capability.cursor_invisible);
    terminal.flush();
  }

  /** Whether a terminal can position the cursor. */
  static boolean canShow(Terminal terminal) {
    return !terminal.getType().startsWith("dumb")
        && terminal.getStringCapability(Capability.cursor_address) != null;
  }

  static ViewLine.Symbols symbols(Terminal terminal) {
    return terminal.encoding().equals(StandardCharsets.UTF_8)
        ? ViewLine.Symbols.UNICODE
        : ViewLine.Symbols.ASCII;
  }

  /** Draws the view until a key or Ctrl-C ends it. */
  void run(View view, TopKeys keys) throws IOException {
    boolean open = true;
    while (open && !interrupted.get()) {
      draw(view);
      int key = readKey();
      if (key == NonBlockingReader.EOF) {
        return;
      }
      open = key == NonBlockingReader.READ_EXPIRED || keys.press(key);
    }
  }

  private void draw(View view) {
    Size size = terminal.getSize();
    if (resized.getAndSet(false)) {
      display.resize(size);
      display.clear();
      terminal.puts(Capability.clear_screen);
    }
    int columns = size.getColumns();
    List<AttributedString> lines =
        view.lines(TopCommand.now(columns, size.getRows())).stream()
            .map(line -> styled(line, columns))
            .toList();
    display.update(lines, 0);
  }

  private AttributedString styled(ViewLine line, int columns) {
    AttributedStringBuilder text = new AttributedStringBuilder();
    line.spans(columns).forEach(span -> text.append(span.text(), toJline(span.style())));
    return text.toAttributedString();
  }

  private AttributedStyle toJline(ViewLine.Style style) {
    AttributedStyle plain = AttributedStyle.DEFAULT;
    return switch (style) {
      case PLAIN -> plain;
      case FAINT -> plain.faint();
      case STRONG -> plain.bold();
      case GOOD -> colour ? plain.foreground(AttributedStyle.GREEN) : plain;
      case BAD -> colour ? plain.foreground(AttributedStyle.RED) : plain.bold();
      case HIGHLIGHTED -> plain.inverse();
    };
  }

  /** Reads a key. An arrow key arrives as three characters. */
  private int readKey() throws IOException {
    int key = terminal.reader().read(FRAME_MS);
    if (key != TopKeys.ESCAPE) {
      return key;
    }
    int next = terminal.reader().read(ESCAPE_SEQUENCE_MS);
    if (next != '[' && next != 'O') {
      return TopKeys.ESCAPE;
    }
    return switch (terminal.reader().read(ESCAPE_SEQUENCE_MS)) {
      case 'A', 'D' -> TopKeys.UP;
      case 'B', 'C' -> TopKeys.DOWN;
      default -> TopKeys.ESCAPE;
    };
  }

  private void restore() {
    if (restored.compareAndSet(false, true)) {
      // Without a second screen, the view would stay below the prompt.
      terminal.puts(
          terminal.getStringCapability(Capability.exit_ca_mode) == null
              ? Capability.clear_screen
              : Capability.exit_ca_mode);
      terminal.puts(Capability.cursor_normal);
      terminal.flush();
      terminal.setAttributes(savedAttributes);
      terminal.handle(Terminal.Signal.WINCH, savedHandler);
      terminal.handle(Terminal.Signal.INT, savedInterruptHandler);
    }
  }

  @Override
  public void close() {
    restore();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
  }
}
