package synod.tools.transfer.copy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.base.UserText;
import synod.commands.Reply;
import synod.store.SnapshotLoader;
import synod.store.StoreReader;
import synod.store.encoding.MalformedException;
import synod.store.log.Command.CallLimits;
import synod.store.tables.SpaceDirectory;
import synod.tools.console.backup.BackupCommand;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.offline.directories.BackupReader;

/** Answers reads from a backup, as a replica would. */
public final class BackupKeys implements CommandSender {
  private static final CallLimits LIMITS =
      new CallLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, false);

  private final StoreReader state;
  private CallLimits limits = LIMITS;

  public BackupKeys(StoreReader state) {
    this.state = state;
  }

  public static BackupKeys open(Path file) throws ConsoleCommand.Failed {
    if (!Files.isRegularFile(file)) {
      throw new ConsoleCommand.Failed(
          "there is no file " + UserText.inLine(file.toString()) + " on this machine");
    }
    try {
      return new BackupKeys(BackupReader.open(file));
    } catch (StoreException e) {
      throw new ConsoleCommand.Failed(String.valueOf(e.getMessage()));
    }
  }

  /** Loads a new snapshot of a running store, without a file. */
  static BackupKeys download(BackupCommand backups) throws ConsoleCommand.Failed {
    SnapshotLoader loader = new SnapshotLoader();
    try {
      backups.read(piece -> loader.accept(Bytes.of(piece)).run());
    } catch (MalformedException e) {
      throw new ConsoleCommand.Failed("the snapshot is damaged: " + e.getMessage());
    }
    Optional<String> flaw = loader.isComplete() ? loader.flaw() : Optional.of("it ends too early");
    if (flaw.isPresent()) {
      throw new ConsoleCommand.Failed("the snapshot is damaged: " + flaw.get());
    }
    return new BackupKeys(BackupReader.open(loader.tables()));
  }

  @Override
  public List<RespReply> call(List<List<String>> commands) {
    return commands.stream().map(this::read).toList();
  }

  @Override
  public void select(int next) {
    limits = LIMITS.in(next);
  }

  @Override
  public List<Integer> databases() {
    return state.databases().stream().map(SpaceDirectory.Size::database).toList();
  }

  private RespReply read(List<String> arguments) {
    List<Bytes> words = new ArrayList<>(arguments.size());
    for (int i = 0; i < arguments.size(); i++) {
      words.add(Bytes.of(RawText.toBytes(arguments.get(i))));
    }
    return converted(state.read(words, limits));
  }

  private static RespReply converted(Reply reply) {
    return switch (reply) {
      case Reply.Bulk bulk -> new RespReply.Text(RawText.fromBytes(bulk.bytes().array()));
      case Reply.Simple simple -> new RespReply.Text(simple.text());
      case Reply.Int number -> new RespReply.Whole(number.value());
      case Reply.Array array ->
          new RespReply.Items(array.items().stream().map(BackupKeys::converted).toList());
      case Reply.Pairs pairs -> converted(new Reply.Array(pairs.flat()));
      case Reply.Failure failure -> new RespReply.Failure(failure.text());
      default -> new RespReply.Nil();
    };
  }
}
