package synod.tools.transfer.copy;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.dump.RdbError;
import synod.commands.dump.RdbItem;
import synod.commands.dump.RdbReader;
import synod.storage.files.FileKind;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeyText;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/**
 * One import of an RDB file. The checksum is at the end, so the whole file is checked before its
 * first key is written. A pipe can be read only once: its keys are written as they arrive.
 */
final class FileImport {
  private static final int BUFFER = 64 << 10;

  private final ImportFile file;
  private final CommandSender store;
  private final Screen screen;
  private final ImportTally tally = new ImportTally();

  FileImport(ImportFile file, CommandSender store, Screen screen) {
    this.file = file;
    this.store = store;
    this.screen = screen;
  }

  ImportTally tally() {
    return tally;
  }

  /** Copies each database into the one with its number, or the only one into {@code selected}. */
  KeyNames copy(int selected) throws ConsoleCommand.Failed {
    RdbLoader.Options options =
        file.onlyDatabase()
            .map(only -> new RdbLoader.Options(one -> one == only ? selected : -1, 0, false))
            .orElse(RdbLoader.Options.ALL);
    try {
      file.checkIsNoDirectory();
      if (file.isRegular()) {
        check();
      }
      try (InputStream in = open()) {
        return load(in, new RdbLoader(store, options, tally), selected);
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

  private void check() throws ConsoleCommand.Failed, IOException {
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

  private KeyNames load(InputStream in, RdbLoader loader, int selected)
      throws ConsoleCommand.Failed, IOException {
    String title =
        file.onlyDatabase()
            .filter(only -> only != selected)
            .map(only -> "database " + only + " into " + selected + ": ")
            .orElse("");
    long size = file.size();
    ImportProgress progress = new ImportProgress(screen);
    RdbLoader.Loaded loaded;
    try {
      loaded =
          loader.read(
              in,
              (keys, bytes) ->
                  progress.show(() -> title + progress.rate(keys) + share(bytes, size)));
      Optional<String> problem = ImportFile.problemOfRest(in.readNBytes(FileKind.HEAD), false);
      if (problem.isPresent()) {
        throw new ConsoleCommand.Failed(file.name() + " " + problem.get());
      }
    } catch (RdbError e) {
      String doubt = e.kind() == RdbError.Kind.TRUNCATED ? "" : ", so written values may be wrong";
      throw afterWrites(file.name() + " " + e.getMessage() + doubt, loader);
    } catch (IOException e) {
      throw afterWrites(file.name() + " cannot be read: " + e.getMessage(), loader);
    } catch (ConsoleCommand.Failed e) {
      throw afterWrites(e.getMessage(), loader);
    } finally {
      progress.end();
    }
    screen.print(title + progress.rate(loaded.keys()));
    report(loaded, loader.libraries());
    return loaded.names();
  }

  private ConsoleCommand.Failed afterWrites(String problem, RdbLoader loader) {
    return new ConsoleCommand.Failed(
        problem
            + ". Written before that: "
            + KeyText.counted(tally.copied())
            + (loader.libraries() > 0 ? ", and libraries of functions" : "")
            + "; nothing was deleted");
  }

  private void report(RdbLoader.Loaded loaded, long libraries) {
    if (libraries > 0) {
      screen.print("libraries", libraries, "libraries of functions: " + libraries);
    }
    loaded.notes().forEach(screen::print);
    if ("1".equals(loaded.aux().get("aof-base"))) {
      screen.print(
          "warning: this is the base of an append-only file (AOF), without the later changes in"
              + " the files *.incr.aof");
    }
  }
}
