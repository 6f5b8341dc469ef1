package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.tools.offline.HandReplicas.ALL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.paxos.ReplicaId;
import synod.tools.offline.HandReplicas;
import synod.tools.offline.HandReplicas.Cluster;
import synod.tools.offline.OperatorDirectory;

/**
 * Does what an operator types, and checks it against the writes that were acknowledged.
 *
 * <ol>
 *   <li>A replica starts with all keys that its directory had, unless the operator has taken that
 *       directory away, or has said yes to {@code clean}.
 *   <li>Without that yes, no command deletes or changes a log, a snapshot or a backup.
 *   <li>After {@code restore} a replica has the keys of the backup.
 *   <li>After {@code recover} it has those of all directories and of the configured backups. If an
 *       acknowledged one is missing, the command has said that writes may be lost.
 *   <li>No command makes a directory for a replica that runs.
 *   <li>No cluster id begins a second history ({@link HandReplicas} checks that).
 * </ol>
 */
final class WriteLedger {
  private static final Pattern ID = Pattern.compile("cluster-id=([0-9a-f]{16})");

  /** The files of these directories were never in force. */
  private static final Pattern DRAFT =
      Pattern.compile("/(restoring|restored|recovering[.a-z]*+)/(?!originals)");

  private static final Pattern PRECIOUS = Pattern.compile("/(log|snapshots|backups)/|/file-");

  private final OperatorDirectory site;
  private final HandReplicas replicas;
  private final boolean hasBackups;
  private final Set<Seen> seen;
  private final List<String> diary = new ArrayList<>();

  /** The keys with which each replica has to start. */
  private final Map<Integer, Set<String>> owed = new TreeMap<>();

  private final Map<String, Set<String>> backupFiles = new TreeMap<>();

  /** What a run has to meet, or it shows little. */
  enum Seen {
    RESTORED,
    RESTORED_WITH_ID,
    RECOVERED_ALL,
    RECOVERED_WITH_LOSS,
    RECOVERED_FROM_RESULT,
    KILLED_HALF_DONE,
    REFUSED_RUNNING,
    REFUSED_USED_ID,
    CLEANED
  }

  /** To the question of {@code clean}. */
  enum Answer {
    YES,
    NO,
    SCRIPT
  }

  WriteLedger(OperatorDirectory site, boolean hasBackups, Set<Seen> seen) {
    this.site = site;
    this.replicas = site.replicas();
    this.hasBackups = hasBackups;
    this.seen = seen;
    ALL.forEach(id -> owed.put(id, new TreeSet<>()));
  }

  String diary() {
    return String.join("\n", diary);
  }

  // ---------------------------------------------------------------- replicas and disks

  void start(int id) throws IOException {
    if (replicas.runs(id)) {
      return;
    }
    diary.add("start " + id);
    try {
      site.start(id);
    } catch (StoreException refused) {
      diary.add("  " + refused.getMessage());
      return;
    }
    Set<String> keys = replicas.keys(id);
    assertTrue(
        keys.containsAll(owed.get(id)), "replica " + id + " has " + keys + " of " + owed.get(id));
  }

  void stop(int id) {
    diary.add("stop " + id);
    replicas.stop(id);
  }

  void write() throws IOException {
    replicas.write();
    Optional<Cluster> cluster = replicas.serving();
    if (cluster.isPresent()) {
      diary.add("acknowledged by " + replicas.voters(cluster.get()) + ": " + cluster.get().keys());
      replicas.voters(cluster.get()).forEach(id -> owed.get(id).addAll(cluster.get().keys()));
    }
  }

  String backUp() throws IOException {
    String file = site.backUp();
    diary.add("backup " + file);
    backupFiles.put(file, Set.copyOf(replicas.serving().orElseThrow().keys()));
    return file;
  }

  String moveAside(int id) throws IOException {
    String name = site.moveAside(id);
    diary.add("mv data/" + id + " " + name);
    owed.get(id).clear();
    return name;
  }

  boolean isHalfDone() {
    return ALL.stream()
        .map(replicas::data)
        .flatMap(data -> Stream.of(data.resolve("restored"), data.resolve("recovering")))
        .anyMatch(Files::exists);
  }

  // ---------------------------------------------------------------- commands

  OperatorDirectory.Result type(String line, BooleanSupplier kills) throws IOException {
    List<String> words = List.of(line.split(" ", -1));
    List<Integer> named = ALL.stream().filter(id -> isNamed(id, words)).toList();
    List<Integer> targets = named.isEmpty() ? ALL : named;
    Optional<Cluster> former = clusterOf(targets);
    OperatorDirectory.Result result = keepingFiles(line, () -> site.type(line, kills));
    see(Seen.KILLED_HALF_DONE, result.exitCode() == OperatorDirectory.KILLED && isHalfDone());
    see(Seen.REFUSED_RUNNING, result.exitCode() == 1);
    see(Seen.REFUSED_USED_ID, result.said().contains("in use already"));
    if (result.exitCode() == 0 && !words.contains("--dry-run")) {
      targets.forEach(id -> assertFalse(replicas.runs(id), "replica " + id + " runs"));
      Set<String> keys =
          line.startsWith("restore") ? restored(words) : recovered(words, result, targets, former);
      targets.forEach(id -> owed.get(id).addAll(keys));
    }
    return result;
  }

  private static boolean isNamed(int id, List<String> words) {
    int at = words.indexOf(String.valueOf(id));
    return at > 0 && !List.of("--to", "--from").contains(words.get(at - 1));
  }

  private Set<String> restored(List<String> words) {
    seen.add(words.contains("--cluster-id") ? Seen.RESTORED_WITH_ID : Seen.RESTORED);
    return backupFiles.getOrDefault(words.get(1), Set.of());
  }

  /** A result and an interrupted run have found their state earlier. */
  private Set<String> recovered(
      List<String> words,
      OperatorDirectory.Result result,
      List<Integer> targets,
      Optional<Cluster> former) {
    see(Seen.RECOVERED_FROM_RESULT, words.contains("--from"));
    Set<String> keys = new TreeSet<>();
    if (!words.contains("--from") && !result.said().contains("was interrupted")) {
      boolean warns = result.said().contains("WRITES MAY BE LOST");
      seen.add(warns ? Seen.RECOVERED_WITH_LOSS : Seen.RECOVERED_ALL);
      targets.forEach(id -> keys.addAll(owed.get(id)));
      if (!warns || (hasBackups && !words.contains("--no-backups"))) {
        former.ifPresent(cluster -> keys.addAll(cluster.keys()));
      }
    }
    return keys;
  }

  void clean(Answer answer, BooleanSupplier kills) throws IOException {
    if (ALL.stream().anyMatch(replicas::runs)) {
      return; // The launcher refuses, by locks that only another process can test.
    }
    Predicate<String> person =
        question -> {
          if (answer == Answer.YES) {
            seen.add(Seen.CLEANED);
            ALL.stream()
                .filter(id -> question.contains("data/" + id))
                .map(owed::get)
                .forEach(Set::clear);
          }
          return answer == Answer.YES;
        };
    OperatorDirectory.Program program =
        (settings, around) -> {
          Clean clean = new Clean(around.directory());
          try {
            clean.requireConsent(Optional.of(person).filter(any -> answer != Answer.SCRIPT));
            clean.delete();
          } catch (Refused e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
          }
        };
    if (answer == Answer.YES) {
      diary.add("$ clean, with a yes: " + site.run(kills, program));
    } else {
      keepingFiles("clean, answer " + answer, () -> site.run(kills, program));
    }
  }

  void bootstrap(int id, BooleanSupplier kills) throws IOException {
    OperatorDirectory.Result result =
        keepingFiles(
            "bootstrap " + id,
            () ->
                site.run(kills, (file, around) -> Bootstrap.run(file, new ReplicaId(id), around)));
    assertFalse(result.exitCode() == 0 && (replicas.runs(id) || replicas.serving().isPresent()));
  }

  // ---------------------------------------------------------------- files

  private OperatorDirectory.Result keepingFiles(
      String line, Supplier<OperatorDirectory.Result> command) throws IOException {
    Map<String, Path> before = preciousFiles();
    OperatorDirectory.Result result = command.get();
    diary.add("$ " + line + "\n" + result.said().indent(2) + "  exit code " + result.exitCode());
    before.keySet().removeAll(preciousFiles().keySet());
    assertEquals(List.of(), List.copyOf(before.values()), "deleted or changed");
    return result;
  }

  /** By what a move keeps of a file. A directory without a cluster has acknowledged nothing. */
  private Map<String, Path> preciousFiles() throws IOException {
    List<Path> unused = new ArrayList<>();
    for (int id : ALL) {
      if (clusterIdOf(id).equals(Optional.of(0L))) {
        unused.addAll(
            List.of(replicas.data(id).resolve("log"), replicas.data(id).resolve("snapshots")));
      }
    }
    Map<String, Path> found = new TreeMap<>();
    try (Stream<Path> files = Files.walk(site.root())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = "/" + site.root().relativize(file);
        if (PRECIOUS.matcher(name).find()
            && !DRAFT.matcher(name).find()
            && !unused.contains(file.getParent())) {
          BasicFileAttributes about = Files.readAttributes(file, BasicFileAttributes.class);
          found.put(about.fileKey() + " " + about.size() + " " + about.lastModifiedTime(), file);
        }
      }
    }
    return found;
  }

  private Optional<Cluster> clusterOf(List<Integer> directories) throws IOException {
    List<Cluster> found = new ArrayList<>();
    for (int id : directories) {
      clusterIdOf(id).flatMap(replicas::cluster).ifPresent(found::add);
    }
    return found.stream().findFirst();
  }

  private Optional<Long> clusterIdOf(int id) throws IOException {
    Path identity = replicas.data(id).resolve("identity");
    return ID.matcher(Files.exists(identity) ? Files.readString(identity, ISO_8859_1) : "")
        .results()
        .map(found -> Long.parseUnsignedLong(found.group(1), 16))
        .findFirst();
  }

  private void see(Seen what, boolean happened) {
    if (happened) {
      seen.add(what);
    }
  }
}
