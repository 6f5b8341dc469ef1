package synod.tools.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.replica.platform.EarlierCluster;
import synod.storage.DirectoryContent;
import synod.storage.files.DurableFiles;
import synod.system.PrivateFiles;
import synod.tools.offline.directories.MovedDirectories;

/**
 * Deletes what replicas and the launcher have left in a run directory. It goes by the names that
 * Synod gives, since backups and other files may lie beside them. A link to a directory stays: it
 * says where such files belong.
 */
record Clean(Path run) {
  static final String YES = "--yes";

  private static final String DATA = "[0-9]+(\\.format-3|\\.migrated)?";
  private static final String LOGS = "replica-[0-9]+\\..*|hs_err_.*|archives\\.out";
  private static final String ARCHIVES =
      "fits|akka\\.cbor|archives\\.lock|(replica|console)\\.jsa|training\\.\\d+";

  /**
   * Returns if the data may be deleted. A script gets no question for the data of replicas that
   * {@code start} has started: to delete those is what the command is for.
   *
   * @param person answers a question; empty in a script
   */
  void requireConsent(Optional<Predicate<String>> person) throws Refused {
    List<Path> stores =
        named(run.resolve("data"), DATA).stream()
            .filter(DirectoryContent::mayHaveWrites)
            .filter(data -> person.isPresent() || !isOfLauncher(data))
            .toList();
    if (stores.isEmpty()) {
      return;
    }
    String what = "all keys in " + String.join(" ", stores.stream().map(Path::toString).toList());
    if (person.isEmpty()) {
      throw new Refused(
          Refused.FAILED,
          "this would delete " + what + ", which 'start' has not made: add " + YES + " to do that");
    }
    if (!person.get().test("delete " + what)) {
      throw new Refused(Refused.FAILED, "nothing was deleted");
    }
  }

  /** Makes the files of old versions private, also those of replicas that do not start again. */
  void closeToOthers() {
    for (Path data : named(run.resolve("data"), DATA)) {
      PrivateFiles.closeToOthers(data, DirectoryContent::isOwn);
    }
    PrivateFiles.closeToOthers(run.resolve("logs"), name -> name.matches(LOGS));
    if (Files.isRegularFile(run.resolve("history"))) {
      PrivateFiles.closeToOthers(run.resolve("history"));
    }
  }

  /** From now on a script needs {@link #YES}, until {@code start} has used the data again. */
  void protect() throws IOException {
    for (Path output : named(run.resolve("logs"), "replica-[0-9]+\\.out")) {
      Path earlier = output.resolveSibling(output.getFileName() + ".old");
      Files.move(output, earlier, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** See {@link Installation#output}. */
  private boolean isOfLauncher(Path data) {
    return Files.exists(run.resolve("logs").resolve("replica-" + data.getFileName() + ".out"));
  }

  /**
   * Deletes the files of replicas that the caller has stopped.
   *
   * @return the files of others among them, which stay
   */
  List<Path> delete() throws IOException {
    List<Path> left = new ArrayList<>();
    Path root = run.resolve("data");
    List<Path> directories = named(root, DATA).stream().filter(Files::isDirectory).toList();
    for (Path data : directories) {
      left.addAll(delete(data, DirectoryContent::isOwn));
    }
    for (Path note : notes()) {
      Files.delete(note);
    }
    delete(root, name -> name.matches(EarlierCluster.NOTES)).stream()
        .filter(one -> !directories.contains(one))
        .forEach(left::add);
    left.addAll(delete(run.resolve("logs"), name -> name.matches(LOGS)));
    left.addAll(delete(run.resolve("archives"), name -> name.matches(ARCHIVES)));
    left.addAll(deletePids());
    if (Files.isRegularFile(run.resolve("history"))) {
      Files.delete(run.resolve("history"));
    }
    return left;
  }

  /**
   * Lets a new cluster begin if the data that {@code start} has made were deleted by hand. A disk
   * that is not mounted leaves its mount point or link, and data for a restore lie nearby.
   */
  void forgetDeleted(String cluster) throws IOException {
    Path root = run.resolve("data");
    if (Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    List<Path> notes = notes();
    List<Path> lost =
        notes.stream()
            .map(note -> root.resolve(String.valueOf(note.getFileName()).replaceAll("\\D", "")))
            .toList();
    if (lost.stream().allMatch(this::isOfLauncher)
        && MovedDirectories.beside(lost, cluster).isEmpty()) {
      for (Path note : notes) {
        Files.delete(note);
      }
    }
  }

  private List<Path> notes() {
    return named(run, EarlierCluster.NOTES).stream()
        .filter(note -> EarlierCluster.isAbout(note, run.resolve("data")))
        .toList();
  }

  /** Returns the other files in their directory. */
  List<Path> deletePids() throws IOException {
    return delete(run.resolve("pids"), name -> name.matches("([0-9]+|training)\\.pid"));
  }

  /** Also deletes the directory if that empties it. Returns the files that stay. */
  private static List<Path> delete(Path directory, Predicate<String> isOwn) throws IOException {
    List<Path> left = new ArrayList<>();
    for (Path file : named(directory, "(?s).*")) {
      if (isOwn.test(String.valueOf(file.getFileName()))) {
        ClassArchives.delete(file);
      } else {
        left.add(file);
      }
    }
    if (left.isEmpty() && Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      Files.delete(directory);
    }
    return left;
  }

  private static List<Path> named(Path directory, String pattern) {
    return DurableFiles.list(directory).stream()
        .filter(file -> String.valueOf(file.getFileName()).matches(pattern))
        .toList();
  }
}
