package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.List;
import synod.logging.DefaultLog;
import synod.system.Signals;
import synod.tools.certificates.CertificatesCommand;
import synod.tools.console.shell.Times;
import synod.tools.offline.OfflineCommand;
import synod.tools.offline.Surroundings;
import synod.tools.offline.backups.BackupsCommand;
import synod.tools.offline.recover.RecoverCommand;
import synod.tools.offline.restore.RestoreCommand;
import synod.tools.transfer.BackupExport;

/** The commands that {@link Programs} runs in a JVM of their own. */
public enum ForkedCommands {
  RESTORE,
  RECOVER,
  BACKUPS,
  EXPORT,
  CERTIFICATES;

  /** Takes the name of a constant, and then the arguments of that command. */
  public static void main(String[] line) {
    DefaultLog.install();
    Signals.acceptTermination();
    System.exit(valueOf(line[0]).run(List.of(line).subList(1, line.length)));
  }

  private int run(List<String> arguments) {
    PrintStream out = new PrintStream(System.out, true, UTF_8);
    PrintStream errors = new PrintStream(System.err, true, UTF_8);
    Surroundings around = Surroundings.ofProcess();
    return switch (this) {
      case RESTORE ->
          OfflineCommand.run(
              arguments, (file, rest) -> new RestoreCommand(file, rest, around).run());
      case RECOVER ->
          OfflineCommand.run(
              arguments, (file, rest) -> new RecoverCommand(file, rest, around).run());
      case BACKUPS -> BackupsCommand.run(arguments, Times.ofMachine(), out, errors);
      case EXPORT -> BackupExport.run(arguments, out, errors);
      case CERTIFICATES -> CertificatesCommand.run(arguments);
    };
  }
}
