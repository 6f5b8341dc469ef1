package synod.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import synod.base.Level;
import synod.base.StoreException;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Members;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.storage.files.DurableFiles;
import synod.store.log.SessionId;
import synod.system.PrivateFiles;

/**
 * The file {@code identity}: the replica that owns a data directory, and the processes that have
 * opened it. It consists of lines of text. The last line is a checksum over the others.
 *
 * @param owner the name of the cluster, the replica, and the members when the directory was first
 *     used
 * @param clusterId the number on which all replicas of the cluster agree; 0 if it is not known yet
 * @param history the incarnation that opened the directory last, and those before it
 * @param formatOfSnapshots the format that the level of a snapshot here needs, or {@link #ANY}
 */
public record Identity(
    DataDirectory.Owner owner, long clusterId, IncarnationHistory history, int formatOfSnapshots) {
  static final String FILE = "identity";

  /**
   * A version that changes the directory raises the format, so that no older version opens it.
   * Format 5 has the same lines; its log has no levels. Opening the directory raises it. Only a
   * replica that has joined its cluster has format 7, with one more line.
   */
  private static final int FORMAT = 6;

  private static final int OLDEST_FORMAT = 5;
  private static final int FORMAT_OF_JOINED = 7;

  /** The lines of 6 or 7. Earlier versions would take the snapshots for damaged. */
  private static final int FORMAT_OF_LEVEL_9 = 8;

  /** The same lines. Version 0.3.0 would take the snapshots for damaged. */
  private static final int FORMAT_OF_LEVEL_10 = 9;

  private static final int NEWEST_FORMAT = FORMAT_OF_LEVEL_10;

  /** The snapshots below level 9 need no format of their own. */
  static final int ANY = 0;

  /** The package {@code synod.tools.offline.migrate} reads it. */
  private static final int FORMAT_IN_ROCKSDB = 3;

  /** New directories begin in the lower half, which leaves room for a million processes. */
  static final long HIGHEST_FIRST_INCARNATION = SessionId.LAST_INCARNATION / 2;

  private static final String FIRST_LINE =
      "This directory belongs to a replica of Synod. Do not edit.";
  private static final Pattern FORMAT_LINE =
      Pattern.compile("^format=(\\d{1,9})$", Pattern.MULTILINE);
  private static final Pattern LINES =
      Pattern.compile(
          """
          [^\n]*
          format=\\d+
          cluster=(?<cluster>[^\n]{1,200})
          cluster-id=(?<clusterId>[0-9a-f]{16})
          replica=(?<replica>\\d{1,9})
          replicas=(?<replicas>\\d{1,9}(?: \\d{1,9})*)
          quorums=(?<phase1>\\d{1,9}) (?<phase2>\\d{1,9})
          directory=(?<directory>[0-9a-f]{16})
          earlier=(?<earlier>[\\d ]*)
          incarnation=(?<incarnation>\\d{1,18})
          (?<joined>joined=yes\n)?\
          """);
  private static final Pattern CHECKSUM = Pattern.compile("checksum=([0-9a-f]{8})\n$");

  /**
   * The identity of a new directory. Its incarnation may be lower than those of a directory that
   * the replica had before. The gateway finds that out from the log ({@link
   * synod.gateway.Gateway}).
   */
  static Identity create(DataDirectory.Owner owner) {
    SecureRandom random = new SecureRandom();
    long directory = random.nextLong();
    Incarnation first =
        new Incarnation(
            directory == 0 ? 1 : directory, 1 + random.nextLong(HIGHEST_FIRST_INCARNATION));
    return new Identity(owner, 0, IncarnationHistory.of(first), ANY);
  }

  public Incarnation incarnation() {
    return history.latest();
  }

  public Members members() {
    return owner.members();
  }

  /** The identity for the next process on the directory. */
  Identity next(DataDirectory.Owner configured) {
    long number = nextIncarnation(incarnation().number(), new SecureRandom());
    return new Identity(configured, clusterId, history.next(number), formatOfSnapshots);
  }

  /**
   * Incarnations rise by random steps. Two processes that start on copies of one directory thus get
   * different numbers, which a counter would not give them. A clock is not used: it may be wrong.
   */
  static long nextIncarnation(long last, RandomGenerator random) {
    if (last >= SessionId.LAST_INCARNATION) {
      throw new StoreException(
          "this directory has had as many processes as it can tell apart: move it aside and start"
              + " on an empty one");
    }
    long longestStep = SessionId.longestStepAbove(last);
    return last + 1 + random.nextLong(longestStep / 2, longestStep);
  }

  Identity withClusterId(long id) {
    return new Identity(owner, id, history, formatOfSnapshots);
  }

  /** The identity of a newcomer of this cluster. */
  Identity joined(long id) {
    return new Identity(owner.joining(), id, history, formatOfSnapshots);
  }

  /** The identity of a directory that has a snapshot of this level. */
  Identity withLevel(int level) {
    return new Identity(owner, clusterId, history, Math.max(formatOfSnapshots, formatOf(level)));
  }

  private static int formatOf(int level) {
    if (level >= Level.THIRD_SNAPSHOT_FORMAT) {
      return FORMAT_OF_LEVEL_10;
    }
    return level >= Level.RUNS ? FORMAT_OF_LEVEL_9 : ANY;
  }

  // ---------------------------------------------------------------- the file

  /** Reads the identity of a data directory. Returns nothing if the file does not exist. */
  public static Optional<Identity> read(Path data) {
    Path file = data.resolve(FILE);
    try {
      return Files.exists(file)
          ? Optional.of(parse(file, Files.readString(file, StandardCharsets.ISO_8859_1)))
          : Optional.empty();
    } catch (IOException e) {
      throw DurableFiles.failure("read", file, e);
    }
  }

  /** The file is durable when this returns. A crash before that leaves the old one. */
  void write(Path data) {
    Path file = data.resolve(FILE);
    Path draft = data.resolve("identity.new");
    try (FileChannel channel = PrivateFiles.overwrite(draft)) {
      DurableFiles.writeAll(channel, ByteBuffer.wrap(text().getBytes(StandardCharsets.ISO_8859_1)));
      channel.force(true);
    } catch (IOException e) {
      throw DurableFiles.failure("write", file, e);
    }
    DurableFiles.rename(draft, file);
  }

  private int format() {
    return Math.max(formatOfSnapshots, owner.joins() ? FORMAT_OF_JOINED : FORMAT);
  }

  private String text() {
    Quorums quorums = members().quorums();
    String lines =
        String.join(
            "\n",
            FIRST_LINE,
            "format=" + format(),
            "cluster=" + owner.cluster(),
            String.format(Locale.ROOT, "cluster-id=%016x", clusterId),
            "replica=" + owner.replica(),
            "replicas=" + join(members().replicas()),
            "quorums=" + quorums.phase1() + " " + quorums.phase2(),
            String.format(Locale.ROOT, "directory=%016x", incarnation().directory()),
            "earlier=" + join(history.earlier()),
            "incarnation=" + incarnation().number(),
            "");
    if (owner.joins()) {
      lines += "joined=yes\n";
    }
    return lines + "checksum=" + checksum(lines) + "\n";
  }

  private static Identity parse(Path file, String text) {
    Matcher end = CHECKSUM.matcher(text);
    String lines = end.find() ? text.substring(0, end.start()) : "";
    if (lines.isEmpty() || !checksum(lines).equals(end.group(1))) {
      throw damaged(file);
    }
    int format = readFormat(file, lines);
    Matcher fields = LINES.matcher(lines);
    if (!fields.matches()) {
      throw damaged(file);
    }
    return new Identity(
        parseOwner(fields),
        Long.parseUnsignedLong(fields.group("clusterId"), 16),
        new IncarnationHistory(
            split(fields.group("earlier"), Long::valueOf), parseIncarnation(fields)),
        format >= FORMAT_OF_LEVEL_9 ? format : ANY);
  }

  private static int readFormat(Path file, String lines) {
    Matcher format = FORMAT_LINE.matcher(lines);
    int found = format.find() ? Integer.parseInt(format.group(1)) : FORMAT;
    if (found == FORMAT_IN_ROCKSDB) {
      throw new StoreException(
          file
              + " is of commit d908e0a: './run-cluster.sh migrate' takes its data over into a new"
              + " directory, and keeps the old one");
    }
    if (found < OLDEST_FORMAT || found > NEWEST_FORMAT) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "%s has format %s, and this version of Synod reads format %d: start the version that"
                  + " wrote it",
              file,
              found,
              NEWEST_FORMAT));
    }
    return found;
  }

  private static DataDirectory.Owner parseOwner(Matcher fields) {
    Quorums quorums =
        new Quorums(
            Integer.parseInt(fields.group("phase1")), Integer.parseInt(fields.group("phase2")));
    return new DataDirectory.Owner(
        fields.group("cluster"),
        parseReplica(fields.group("replica")),
        new Members(split(fields.group("replicas"), Identity::parseReplica), quorums),
        fields.group("joined") != null);
  }

  private static ReplicaId parseReplica(String number) {
    return new ReplicaId(Integer.parseInt(number));
  }

  private static Incarnation parseIncarnation(Matcher fields) {
    return new Incarnation(
        Long.parseUnsignedLong(fields.group("directory"), 16),
        Long.parseLong(fields.group("incarnation")));
  }

  private static <T> List<T> split(String words, Function<String, T> parse) {
    return words.isEmpty() ? List.of() : Stream.of(words.split(" ")).map(parse).toList();
  }

  private static String join(List<?> numbers) {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  private static StoreException damaged(Path file) {
    return new StoreException(file + " is damaged" + DurableFiles.REPLACE_DIRECTORY);
  }

  private static String checksum(String lines) {
    CRC32C crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.ISO_8859_1));
    return String.format(Locale.ROOT, "%08x", crc.getValue());
  }
}
