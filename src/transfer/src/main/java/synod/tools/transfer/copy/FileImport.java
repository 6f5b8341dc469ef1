package synod.tools.transfer.copy;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.commands.dump.RdbError;
import synod.commands.dump.RdbItem;
import synod.commands.dump.RdbReader;
import synod.storage.files.FileKind;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeyText;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;

/**
 * One import of an RDB file. The checksum is at the end, so the whole file is checked before its
 * first key is written. A pipe can be read only once: its keys are written as they arrive.
 */
final class FileImport implements SourcePass {
  private static final int BUFFER = 64 << 10;

  /** The auxiliary fields at the start of an RDB take about 200 bytes. */
  private static final int AUX_BYTES = 512;

  private final ImportFile file;
  private final Screen screen;
  private final int selected;
  private final Question question;
  private boolean isChecked;
  private boolean mayBeBase;

  /** {@code selected}: the database of the store for a file of which only one is read. */
  FileImport(ImportFile file, Screen screen, Question question, int selected) {
    this.file = file;
    this.question = question;
    this.screen = screen;
    this.selected = selected;
  }

  @Override
  public boolean canRepeat() {
    return file.isRegular();
  }

  @Override
  public Result read(Destination to, Consumer<String> lines) throws ConsoleCommand.Failed {
    RdbLoader.Options options =
        file.onlyDatabase()
            .map(only -> new RdbLoader.Options(one -> one == only ? selected : -1, 0, false))
            .orElse(RdbLoader.Options.ALL);
    try {
      file.checkIsNoDirectory();
      if (file.isRegular() && !isChecked) {
        mayBeBase = file.checkIncrements();
        check(to.store());
        isChecked = true;
      }
      try (InputStream in = open()) {
        boolean isOfAof = checkBase(in);
        RdbLoader.Loaded loaded = load(in, new RdbLoader(to, options), to, lines);
        Optional<String> problem = ImportFile.problemOfRest(in.readNBytes(FileKind.HEAD), isOfAof);
        if (problem.isPresent()) {
          throw afterWrites(file.name() + " " + problem.get(), to);
        }
        loaded.notes().forEach(lines);
        return new Result(loaded.names(), Optional.empty(), false);
      }
    } catch (RdbError e) {
      throw file.refusal(String.valueOf(e.getMessage()));
    } catch (IOException | UncheckedIOException e) {
      throw file.refusal("cannot be read: " + e.getMessage());
    }
  }

  private InputStream open() throws ConsoleCommand.Failed, IOException {
    InputStream in = new BufferedInputStream(file.open(), BUFFER);
    try {
      in.mark(FileKind.HEAD);
      file.checkIsRdb(in.readNBytes(FileKind.HEAD));
      in.reset();
      return in;
    } catch (ConsoleCommand.Failed | IOException e) {
      in.close();
      throw e;
    }
  }

  // ---------------------------------------------------------------- the check

  /**
   * Returns whether the input belongs to an AOF, as a field before its first key tells. A base
   * without its increments needs consent. It reads no more than that, and resets the input.
   */
  private boolean checkBase(InputStream in) throws ConsoleCommand.Failed, IOException {
    in.mark(AUX_BYTES);
    InputStream head = new ByteArrayInputStream(in.readNBytes(AUX_BYTES));
    in.reset();
    Set<String> flags = new HashSet<>();
    try {
      RdbReader reader = new RdbReader(RdbLoader.source(head), AUX_BYTES);
      while (reader.next() instanceof RdbItem.Aux field) {
        flags.add(field.name().utf8() + "=" + field.value().utf8());
      }
    } catch (RdbError endOfHead) {
      // The copy reports a fault of the input.
    }
    if (flags.contains("aof-base=1") && !mayBeBase) {
      mayBeBase =
          question.ask(
              "import the base of an append-only file (AOF) without the later changes in its"
                  + " files *.incr.aof");
      if (!mayBeBase) {
        throw new ConsoleCommand.Failed("nothing was imported");
      }
    }
    return flags.contains("aof-preamble=1");
  }

  private void check(CommandSender store) throws ConsoleCommand.Failed, IOException {
    ImportProgress progress = new ImportProgress(screen);
    long size = file.size();
    try (InputStream in = open()) {
      RdbReader reader = new RdbReader(RdbLoader.source(in), RdbLoader.maxValueBytes(store));
      boolean isOfAof = false;
      RdbItem item = reader.next();
      for (; !(item instanceof RdbItem.End); item = reader.next()) {
        isOfAof |= item.equals(new RdbItem.Aux(Bytes.utf8("aof-preamble"), Bytes.utf8("1")));
        progress.show(() -> "checking the file" + share(reader.offset(), size));
      }
      byte[] rest = in.readNBytes(FileKind.HEAD);
      Optional<String> problem = ImportFile.problemOfRest(rest, isOfAof);
      if (problem.isPresent()) {
        throw file.refusal(problem.get());
      }
      checkEnd(
          (RdbItem.End) item, reader.offset(), ImportFile.isEndMark(rest) ? reader.offset() : size);
    } finally {
      progress.end();
    }
  }

  /** Without a checksum, a damaged byte can look like the end. */
  private void checkEnd(RdbItem.End end, long offset, long size) throws ConsoleCommand.Failed {
    if (end.hasChecksum()) {
      if (offset < size) {
        screen.print("ignored: " + (size - offset) + " bytes after the checksum");
      }
    } else if (offset < size) {
      throw file.refusal("is damaged: more data follows its end at byte " + offset);
    } else {
      screen.print("warning: the file has no checksum, so a damaged value may go unnoticed");
    }
  }

  private static String share(long bytes, long size) {
    return size == 0 ? "" : ", " + Math.min(100, 100 * bytes / size) + "%";
  }

  // ---------------------------------------------------------------- the copy

  private RdbLoader.Loaded load(
      InputStream in, RdbLoader loader, Destination to, Consumer<String> lines)
      throws ConsoleCommand.Failed, IOException {
    String title =
        file.onlyDatabase()
            .filter(only -> only != selected)
            .map(only -> "database " + only + " into " + selected + ": ")
            .orElse("");
    String phase = (to.isSurvey() ? "comparing: " : "") + title;
    long size = file.size();
    ImportProgress progress = new ImportProgress(screen);
    RdbLoader.Loaded loaded;
    try {
      loaded =
          loader.read(
              in,
              (keys, bytes) ->
                  progress.show(() -> phase + progress.rate(keys) + share(bytes, size)));
    } catch (RdbError e) {
      String doubt = e.kind() == RdbError.Kind.TRUNCATED ? "" : ", so written values may be wrong";
      throw afterWrites(file.name() + " " + e.getMessage() + doubt, to);
    } catch (IOException e) {
      throw afterWrites(file.name() + " cannot be read: " + e.getMessage(), to);
    } catch (ConsoleCommand.Failed e) {
      throw afterWrites(e.getMessage(), to);
    } finally {
      progress.end();
    }
    lines.accept(title + progress.rate(loaded.keys()));
    return loaded;
  }

  private static ConsoleCommand.Failed afterWrites(String problem, Destination to) {
    ImportTally tally = to.isSurvey() ? new ImportTally() : to.tally();
    return new ConsoleCommand.Failed(
        problem
            + ". Written before that: "
            + KeyText.counted(tally.copied())
            + (tally.libraries() > 0 ? ", and libraries of functions" : "")
            + "; nothing was deleted");
  }
}
