package synod.server.admin;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.replica.api.Administration;
import synod.replica.api.Administration.CopyResult;
import synod.replica.api.BackupSource;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.store.log.Outcome;
import synod.store.tables.StateSummary;

/**
 * The subcommands of {@code SYNOD} that copy the state:
 *
 * <pre>
 *   SYNOD SNAPSHOT           the slot of a new snapshot
 *   SYNOD BACKUP file        fields of a backup that this replica has written on its machine
 *   SYNOD BACKUP             fields of a backup that the client may read, with its id and bytes
 *   SYNOD BACKUP id offset   the next piece of that backup
 * </pre>
 *
 * <p>A backup begins with a linearizable read, so it has all writes that were acknowledged before
 * the request. If no quorum confirms the read, the state here may be all that is left. The backup
 * is then made anyway, and has the field {@code warning}.
 */
public final class BackupCommands {
  private static final Logger LOG = LoggerFactory.getLogger(BackupCommands.class);

  private final Administration replica;
  private final ReplicatedStore data;

  public BackupCommands(Administration replica, ReplicatedStore data) {
    this.replica = replica;
    this.data = data;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.act("snapshot", 2, "Makes a snapshot and answers its slot", this::snapshot),
        CommandSpec.act(
                "backup",
                -2,
                "[file | id offset]: a backup on this replica's machine, or for the client to read",
                this::backup)
            .onlyAsksIf(arguments -> arguments.size() == 4));
  }

  /** Answers when the snapshot is durable. */
  private void snapshot(Call call) {
    replica.snapshot(result ->
        call.postAnswer(
            result instanceof CopyResult.Done done
                ? new Reply.Int(done.state().applied())
                : Reply.error(((CopyResult.Refused) result).why())));
  }

  private void backup(Call call) {
    switch (call.size()) {
      case 2 -> offer(call);
      case 3 -> write(call);
      case 4 -> read(call);
      default ->
          throw CommandError.of("SYNOD BACKUP takes a file, an id and an offset, or nothing");
    }
  }

  /** {@code then} gets the field {@code warning}, or no field. */
  private void confirm(Consumer<Map<String, String>> then) {
    data.read(outcome -> {
      if (outcome instanceof Outcome.Done) {
        then.accept(Map.of());
        return;
      }
      String warning =
          "this backup may lack acknowledged writes: no quorum has confirmed the state of"
              + " replica "
              + replica.self();
      LOG.warn("{}", warning);
      then.accept(Map.of("warning", warning));
    });
  }

  /** The fields have the names and formats of {@code SYNOD STATUS}, for comparison. */
  private static Map<String, String> fields(StateSummary state, Map<String, String> warning) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("slot", String.valueOf(state.applied()));
    fields.put("keys", String.valueOf(state.keys()));
    fields.put("digest", HexFormat.of().toHexDigits(state.wholeDigest()));
    fields.putAll(warning);
    return fields;
  }

  // ---------------------------------------------------------------- on the replica's machine

  /** Answers when the backup is durable. */
  private void write(Call call) {
    if (!isAbsolutePath(call.text(2))) {
      throw CommandError.of(
          "SYNOD BACKUP takes an absolute path on the machine of replica " + replica.self());
    }
    Path file = Path.of(call.text(2));
    confirm(warning -> replica.backup(file, result -> call.postAnswer(written(result, warning))));
  }

  private static boolean isAbsolutePath(String text) {
    try {
      return Path.of(text).isAbsolute();
    } catch (InvalidPathException invalid) {
      return false;
    }
  }

  private static Reply written(CopyResult result, Map<String, String> warning) {
    return result instanceof CopyResult.Done done
        ? Reply.fields(fields(done.state(), warning))
        : Reply.error(((CopyResult.Refused) result).why());
  }

  // ---------------------------------------------------------------- for the client

  private void offer(Call call) {
    BackupSource backups = readableBackups(call);
    confirm(warning ->
        backups.offer(
            (snapshot, state) -> {
              Map<String, String> fields = fields(state, warning);
              fields.put("id", HexFormat.of().toHexDigits(snapshot.id()));
              fields.put("bytes", String.valueOf(snapshot.bytes()));
              call.postAnswer(Reply.fields(fields));
            },
            why -> call.postAnswer(Reply.error(why))));
  }

  private void read(Call call) {
    BackupSource backups = readableBackups(call);
    long offset = call.integer(3);
    if (!call.text(2).matches("[0-9a-f]{16}") || offset < 0) {
      throw CommandError.of(
          "SYNOD BACKUP id offset takes the id of a backup, and a position in it");
    }
    backups.read(
        HexFormat.fromHexDigitsToLong(call.text(2)),
        offset,
        piece ->
            call.postAnswer(
                piece
                    .<Reply>map(Reply.Bulk::new)
                    .orElse(Reply.error("this replica does not have that backup: make another"))));
  }

  /** A backup shows all keys, sessions and users, so an operator's rights are not enough. */
  private BackupSource readableBackups(Call call) {
    if (!call.client().mayDoEverything()) {
      throw new CommandError("NOPERM only a user with all rights may read a backup");
    }
    return replica.backupSource();
  }
}
