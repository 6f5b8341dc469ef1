package synod.tools.console.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import synod.base.StoreException;
import synod.client.ErrorCode;
import synod.storage.DirectoryContent;
import synod.storage.files.WholeFile;
import synod.storage.snapshots.SnapshotFile;
import synod.store.encoding.MalformedException;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.MemberSurvey.Standing;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/**
 * Copies the whole store to a file on the machine of the console.
 *
 * <ul>
 *   <li>The backup comes from a replica whose state a quorum has confirmed, so it has all writes
 *       that were acknowledged before the command.
 *   <li>Without such a replica it comes from the one with the most slots. The command then warns,
 *       and fails unless {@code use} has selected that replica.
 *   <li>The replica writes the file on its own machine only if the console cannot: the user lacks
 *       the right to read a backup or to write to the directory.
 * </ul>
 */
public final class BackupCommand {
  private static final int CONFIRM_TIMEOUT_MS = 3000;

  /** The replica may make another snapshot between two pieces. */
  private static final int PIECE_TIMEOUT_MS = 300_000;

  private final ClusterClient client;
  private final Screen screen;

  public BackupCommand(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  /**
   * A backup that is complete.
   *
   * @param fields as the replica has answered them
   * @param place where it is, in words
   */
  private record Made(ReplicaFields fields, String place) {}

  /** {@code name} is that of a file, or {@code -} for the standard output. */
  public void run(String name) throws ConsoleCommand.Failed {
    if (name.equals(RawText.STANDARD_STREAM)) {
      toStandardOutput();
    } else {
      Path file = RawText.absolutePath(name);
      if (name.endsWith("/") || name.endsWith(file.getFileSystem().getSeparator())) {
        throw new ConsoleCommand.Failed(
            "a backup is a file, not a directory: name the file, as in: backup "
                + RawText.quote(name + "synod.bak"));
      }
      run(replica -> download(replica, file));
    }
  }

  private void toStandardOutput() throws ConsoleCommand.Failed {
    if (screen.isTerminal() || screen.isJson()) {
      throw new ConsoleCommand.Failed(
          "'backup -' is for a pipe, such as: exec 'backup -' | gzip >FILE");
    }
    if (!screen.makeWayForData()) {
      throw new ConsoleCommand.Failed(
              "'backup -' must be the first command: the output of the others would spoil the backup")
          .besideData();
    }
    run(this::send);
  }

  private Made send(Address replica) throws ConsoleCommand.Failed {
    String place = "the standard output";
    Optional<ReplicaFields> fields = fetch(replica, place, BackupCommand::pass);
    if (fields.isEmpty()) {
      throw new ConsoleCommand.Failed(
          replica + " sends no backup: this user may not read one. Name a file on its machine");
    }
    return new Made(fields.get(), place);
  }

  /** It uses no temporary file: a container has little space for those. */
  private static void pass(RespConnection connection, ReplicaFields offer) throws IOException {
    PassingBackup backup = new PassingBackup(System.out);
    copy(
        connection,
        offer,
        piece -> {
          backup.accept(piece);
          requireOpenOutput();
        });
    backup.finish();
    requireOpenOutput();
  }

  private static void requireOpenOutput() throws IOException {
    if (System.out.checkError()) {
      throw new IOException("it was closed before the end");
    }
  }

  /**
   * Hands the pieces of a snapshot to a reader, which must verify them. The snapshot has all writes
   * that were acknowledged before the call.
   */
  public void read(Pieces reader) throws ConsoleCommand.Failed {
    client.replicas();
    Optional<Address> confirmed = firstConfirmed();
    // The error of this replica tells why none is confirmed, such as a wrong password.
    Address replica = confirmed.isPresent() ? confirmed.get() : mostAdvanced();
    Receiver receiver =
        (connection, offer) -> {
          if (offer.has("warning")) {
            throw new IOException("no quorum has confirmed it. 'status' tells why");
          }
          copy(connection, offer, reader);
        };
    if (fetch(replica, "this machine", receiver).isEmpty()) {
      throw new ConsoleCommand.Failed(
          "this needs a snapshot, which only a user with all rights may read (NOPERM)",
          ErrorCode.NOPERM);
    }
  }

  private interface Destination {
    Made copyFrom(Address replica) throws ConsoleCommand.Failed;
  }

  private void run(Destination destination) throws ConsoleCommand.Failed {
    client.replicas();
    Optional<Address> confirmed = firstConfirmed();
    Address replica = confirmed.isPresent() ? confirmed.get() : mostAdvanced();
    Made made = destination.copyFrom(replica);
    String summary = summary(made);
    if (!made.fields().has("warning")) {
      screen.print("ok: " + summary);
      return;
    }
    screen.print(summary);
    String warning =
        "THIS BACKUP MAY LACK ACKNOWLEDGED WRITES: no quorum has confirmed the state of replica "
            + replica.id();
    if (client.selected().isEmpty()) {
      throw new ConsoleCommand.Failed(warning + ". 'status' tells why");
    }
    screen.print("warning", warning, "warning: " + warning);
  }

  private static String summary(Made made) {
    return String.format(
        Locale.ROOT,
        "replica %d has copied slot %s, %s keys, digest %s, to %s",
        made.fields().id(),
        made.fields().text("slot"),
        made.fields().text("keys"),
        made.fields().text("digest"),
        made.place());
  }

  // ---------------------------------------------------------------- which replica

  /** A replica outside the cluster may have a quorum of its own. */
  private List<Address> candidates() {
    List<Address> inside =
        client.candidates().stream()
            .filter(replica -> client.standing(replica) != Standing.OUTSIDE)
            .toList();
    return inside.isEmpty() ? client.candidates() : inside;
  }

  /** One on this machine comes first: it may have to write the file itself. */
  private Optional<Address> firstConfirmed() {
    return candidates().stream()
        .sorted(Comparator.comparing(client::standing).thenComparing(one -> !one.isOnThisMachine()))
        .filter(replica -> ask(replica, "READY") instanceof RespReply.Text)
        .findFirst();
  }

  private Address mostAdvanced() throws ConsoleCommand.Failed {
    Map<Integer, RespReply> statuses =
        Poll.ask(candidates(), CONFIRM_TIMEOUT_MS, "SYNOD", "STATUS");
    Optional<Address> best =
        candidates().stream()
            .filter(replica -> statuses.containsKey(replica.id()))
            .max(Comparator.comparingLong(replica -> applied(statuses, replica.id())));
    if (best.isEmpty()) {
      Address silent = client.firstReachable();
      throw new ConsoleCommand.Failed(silent + " gave no answer: " + Poll.reasonForSilence(silent));
    }
    return best.get();
  }

  private static long applied(Map<Integer, RespReply> statuses, int id) {
    return new ReplicaFields(id, statuses.getOrDefault(id, new RespReply.Nil()).fields())
        .number("applied");
  }

  private static RespReply ask(Address replica, String subcommand) {
    return Poll.ask(replica, CONFIRM_TIMEOUT_MS, "SYNOD", subcommand);
  }

  // ---------------------------------------------------------------- the file

  private Made writeThere(Address replica, Path file) throws ConsoleCommand.Failed {
    RespReply reply =
        client.callWithoutTimeout(replica, "SYNOD", "BACKUP", RawText.encode(file.toString()));
    return new Made(new ReplicaFields(replica.id(), reply.fields()), file + " on its machine");
  }

  private Made download(Address replica, Path file) throws ConsoleCommand.Failed {
    Path directory = file.resolveSibling("");
    if (Files.isDirectory(directory) && !Files.isWritable(directory) && replica.isOnThisMachine()) {
      return writeThere(replica, file);
    }
    requireFree(file);
    Optional<ReplicaFields> fields =
        fetch(replica, file.toString(), (connection, offer) -> save(connection, offer, file));
    return fields.isPresent()
        ? new Made(fields.get(), file + " on this machine")
        : writeThere(replica, file);
  }

  private interface Receiver {
    void receive(RespConnection connection, ReplicaFields offer) throws IOException;
  }

  /** Takes the bytes of a snapshot in their order. */
  public interface Pieces {
    void accept(byte[] piece) throws IOException;
  }

  /** Empty if the user lacks the right to read a backup. */
  private static Optional<ReplicaFields> fetch(Address replica, String place, Receiver receiver)
      throws ConsoleCommand.Failed {
    try (RespConnection connection = new RespConnection(replica, 0)) {
      RespReply offer = connection.call(List.of("SYNOD", "BACKUP"));
      if (offer.is(ErrorCode.NOPERM)) {
        return Optional.empty();
      }
      ReplicaFields fields = new ReplicaFields(replica.id(), offer.orFail().fields());
      connection.setTimeout(PIECE_TIMEOUT_MS);
      receiver.receive(connection, fields);
      return Optional.of(fields);
    } catch (IOException | StoreException e) {
      throw new ConsoleCommand.Failed(
          "cannot copy the state of " + replica + " to " + place + ": " + e.getMessage());
    }
  }

  /** Makes no directory: a disk that is not mounted would be mistaken for an empty one. */
  private static void requireFree(Path file) throws ConsoleCommand.Failed {
    Path directory = file.resolveSibling("");
    if (!Files.isDirectory(directory)) {
      throw new ConsoleCommand.Failed(
          "there is no directory " + directory + ": mount its disk, or make the directory");
    }
    if (Files.exists(file)) {
      throw new ConsoleCommand.Failed(
          file + " is there already: name a file that is not there yet");
    }
    Optional<Path> data = DirectoryContent.directoryAround(file);
    if (data.isPresent()) {
      throw new ConsoleCommand.Failed(file + " lies within the data directory " + data.get());
    }
  }

  private static void save(RespConnection connection, ReplicaFields offer, Path file)
      throws IOException {
    try (WholeFile whole = new WholeFile(file)) {
      copy(connection, offer, whole.out()::write);
      verify(whole.sync());
      whole.complete();
    }
  }

  /** Reads the backup back from the disk, without holding its keys in memory. */
  private static void verify(Path file) {
    try {
      SnapshotFile.ofBackup(file).verify(() -> false);
    } catch (MalformedException e) {
      throw new StoreException("the copy is damaged: " + e.getMessage(), e);
    }
  }

  private static void copy(RespConnection connection, ReplicaFields offer, Pieces to)
      throws IOException {
    for (long offset = 0; offset < offer.number("bytes"); ) {
      RespReply reply =
          connection.call(List.of("SYNOD", "BACKUP", offer.text("id"), String.valueOf(offset)));
      if (!(reply instanceof RespReply.Text piece) || piece.raw().isEmpty()) {
        throw new IOException("it ends after " + offset + " bytes: " + reply.display());
      }
      to.accept(RawText.toBytes(piece.raw()));
      offset += piece.raw().length();
    }
  }
}
