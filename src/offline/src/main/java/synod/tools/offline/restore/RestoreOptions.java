package synod.tools.offline.restore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.UserText;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.Times;
import synod.tools.offline.OfflineCommand;
import synod.tools.offline.Surroundings;
import synod.tools.offline.replay.RestoreTarget;

/**
 * The command line of {@code restore}.
 *
 * @param backup a file, or a backup directory
 * @param replicas those whose directories are made here
 * @param above the highest fencing token that the operator knows
 * @param clusterId as the restore on the first machine has printed it
 * @param lead the digits that follow the id if the tokens of that restore depend on more than the
 *     backup
 */
record RestoreOptions(
    Path backup,
    List<ReplicaId> replicas,
    RestoreTarget target,
    OptionalLong above,
    OptionalLong clusterId,
    OptionalLong lead) {
  static final String CLUSTER_ID = "--cluster-id";
  private static final int ID_DIGITS = 16;

  static RestoreOptions parse(List<String> arguments, Settings settings, Surroundings around)
      throws WrongUse {
    Options options = HelpTable.options("restore", arguments);
    OptionalLong clusterId = clusterId(options);
    OptionalLong above = OfflineCommand.above(options);
    RestoreTarget target = RestoreTarget.of(options, Times.ofMachine());
    List<String> values = options.operands();
    Path backup = around.path(values.get(0));
    if (Files.isRegularFile(backup) && !(target instanceof RestoreTarget.Newest)) {
      throw new WrongUse(RestoreTarget.NEEDS_DIRECTORY);
    }
    List<ReplicaId> replicas = replicas(settings, values.stream().skip(1).findFirst());
    return new RestoreOptions(backup, replicas, target, above, clusterId, lead(options));
  }

  private static List<ReplicaId> replicas(Settings settings, Optional<String> one) throws WrongUse {
    List<ReplicaId> all = settings.replicas().stream().map(Settings.Member::id).toList();
    List<ReplicaId> wanted =
        all.stream().filter(id -> one.isEmpty() || id.toString().equals(one.get())).toList();
    if (wanted.isEmpty()) {
      throw new WrongUse(
          "no replica " + UserText.show(one.orElse("")) + " is configured: one of " + all);
    }
    if (wanted.size() > 1 && settings.store().own().isPresent()) {
      throw new WrongUse(
          Settings.DATA + " is the directory of one replica: name that replica, one of " + all);
    }
    return wanted;
  }

  private static OptionalLong clusterId(Options options) throws WrongUse {
    Optional<String> id = options.text(CLUSTER_ID);
    if (id.isEmpty()) {
      return OptionalLong.empty();
    }
    if (!id.get().matches("[0-9a-f]{16}([0-7][0-9a-f]{15})?")
        || id.get().startsWith("0".repeat(ID_DIGITS))) {
      throw new WrongUse(CLUSTER_ID + " takes all digits that the first restore has printed");
    }
    return OptionalLong.of(Long.parseUnsignedLong(id.get(), 0, ID_DIGITS, 16));
  }

  private static OptionalLong lead(Options options) throws WrongUse {
    return options.text(CLUSTER_ID).filter(id -> id.length() > ID_DIGITS).stream()
        .mapToLong(id -> Long.parseLong(id.substring(ID_DIGITS), 16))
        .findAny();
  }

  /** The value of {@code --cluster-id} for the other machines. */
  static String textOf(long clusterId, OptionalLong lead) {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(clusterId) + (lead.isPresent() ? hex.toHexDigits(lead.getAsLong()) : "");
  }
}
