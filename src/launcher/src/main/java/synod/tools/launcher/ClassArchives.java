package synod.tools.launcher;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import synod.storage.files.DurableFiles;

/**
 * Class-data archives hold the classes that a short life of one of two replicas has loaded, so that
 * five replicas do not parse and verify them five times. Synod starts without them as well.
 *
 * <p>An archive fits one JDK, one build, one place and one layout of objects. The JVM ignores most
 * others without a word, and starts at half the speed. But Java 25.0.3 runs the classes of another
 * build, and a damaged archive crashes it. Therefore an {@link ArchiveIndex} says what they were
 * made for, and what they held. {@code run-cluster.sh} starts the launcher itself with the archive
 * {@code console.jsa}.
 */
final class ClassArchives {
  static final String REPLICA = "replica.jsa";
  static final String CONSOLE = "console.jsa";

  /** The option that names an archive. */
  static final String USES = "-XX:AOTCache=";

  private static final List<String> NAMES = List.of(REPLICA, CONSOLE);

  private static final Pattern OWN_ARCHIVE = Pattern.compile("-Xshare|SharedArchiveFile|AOTCache");

  private final Installation installation;
  private final Path directory;

  /** The container image comes with archives for its own JDK. */
  private final boolean areShipped;

  /** See {@link HeapOptions#layout}. */
  private final List<String> layout;

  ClassArchives(Installation installation, HeapOptions.Share share) {
    this(installation, Jvm.heap(installation).layout(share));
  }

  ClassArchives(Installation installation, List<String> layout) {
    this.layout = layout;
    this.installation = installation;
    Path target = installation.home().resolve("target");
    // Of a checkout that belongs to another user, each user has archives of its own.
    Path own = Files.isWritable(target) ? target : installation.run().resolve("archives");
    Path shipped = installation.home().resolve("lib/archives");
    this.areShipped = Files.isDirectory(shipped);
    this.directory = areShipped ? shipped : own;
  }

  /** The options that use the replicas' archive, if there is one that fits and is intact. */
  List<String> option() throws IOException {
    Path archive = directory.resolve(REPLICA);
    // The JVM refuses to start with both kinds of option.
    boolean hasOwn = OWN_ARCHIVE.matcher(Jvm.given(installation)).find();
    if (hasOwn || !areUsable(List.of(REPLICA)) || !Files.exists(archive)) {
      return List.of();
    }
    List<String> options = new ArrayList<>(layout);
    options.add(USES + archive);
    return List.copyOf(options);
  }

  private String wanted() throws IOException {
    Path jar = installation.jar();
    return jar
        + " "
        + Files.getLastModifiedTime(jar)
        + " "
        + Files.size(jar)
        + " "
        + System.getProperty("java.home")
        + " "
        + System.getProperty("java.vm.version")
        + " "
        + layout;
  }

  private boolean areUsable(List<String> names) throws IOException {
    ArchiveIndex index = ArchiveIndex.read(directory);
    boolean doFit = areShipped ? layout.isEmpty() : index.isMadeFor(wanted());
    return doFit && names.stream().allMatch(index::isUnchanged);
  }

  private boolean areDue() throws IOException {
    return !areShipped
        && installation.variable("SYNOD_NO_ARCHIVE").isEmpty()
        && !areUsable(NAMES)
        && Installation.canWrite(directory);
  }

  /** As {@link #prepare}, beside replicas that have just been started. */
  void prepareInBackground() throws IOException {
    if (areDue()) {
      BackgroundTraining.start(installation, layout);
    }
  }

  /** Makes the archives anew if they are missing or damaged, or do not fit. */
  void prepare(Duration startLimit) throws IOException {
    if (!areDue()) {
      return;
    }
    try (FileChannel lock =
        Installation.lock(
            directory.resolve("archives.lock"), "another start prepares " + directory)) {
      if (lock.isOpen() && !areUsable(NAMES)) {
        make(startLimit);
      }
    } catch (Refused locked) {
      System.out.println(locked.getMessage() + ": goes on without class-data archives");
    } catch (IOException e) {
      // A replica can start on a full disk, and must not fail because of a cache.
      System.out.println(
          "cannot write "
              + directory
              + " ("
              + DurableFiles.reason(e)
              + "): goes on without class-data archives");
    }
  }

  private void make(Duration startLimit) throws IOException {
    // A whole line, because the journal of systemd holds a part of one back.
    System.out.println("preparing quick starts (class-data archives, once for each build and JDK)");
    long began = System.nanoTime();
    List<String> madeFor = new ArrayList<>(List.of(wanted())); // a build may replace the jar
    ArchiveIndex.cksum(installation.jar()).ifPresent(madeFor::add);
    ArchiveIndex.delete(directory);
    for (Path old : DurableFiles.list(directory)) {
      String name = String.valueOf(old.getFileName());
      if (NAMES.contains(name) || name.matches("training\\.\\d+")) {
        delete(old);
      }
    }
    Path own = directory.resolve("training." + ProcessHandle.current().pid());
    try (Training training = new Training(installation, layout, own)) {
      // A key or a signal may end the launcher meanwhile.
      Runtime.getRuntime().addShutdownHook(new Thread(training::close, "end-the-training"));
      if (!training.run(startLimit)) {
        System.out.println("preparing quick starts: not possible now; the next start tries again");
        return;
      }
      for (String name : NAMES) {
        training.publish(name);
      }
    }
    ArchiveIndex.write(directory, madeFor, NAMES);
    System.out.println(
        Files.exists(directory.resolve(REPLICA))
            ? "preparing quick starts: done in " + Serving.since(began)
            : "preparing quick starts: not possible with this JDK, so starts will be slower");
  }

  /** With all that is in it. */
  static void delete(Path directory) throws IOException {
    if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      for (Path file : DurableFiles.list(directory)) {
        delete(file);
      }
    }
    Files.deleteIfExists(directory);
  }
}
