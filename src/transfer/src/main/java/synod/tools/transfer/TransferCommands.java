package synod.tools.transfer;

import java.util.List;
import java.util.function.BooleanSupplier;
import synod.tools.console.Transfers;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.copy.ExportCommand;
import synod.tools.transfer.follow.FollowCommand;
import synod.tools.transfer.follow.UnfinishedImport;

/** The commands {@code import} and {@code export} of a console. */
public final class TransferCommands implements Transfers {
  private final Screen screen;
  private final FollowCommand follow;
  private final ExportCommand export;

  public TransferCommands(
      ClusterClient client, Screen screen, Launcher launcher, Question question) {
    this.screen = screen;
    this.follow = new FollowCommand(client, screen, question, System.getenv());
    this.export = new ExportCommand(client, screen, launcher);
  }

  @Override
  public List<ConsoleCommand> commands() {
    return List.of(follow.command(), export.command());
  }

  @Override
  public void finishOnEnter(BooleanSupplier wasPressed) {
    follow.finishOnEnter(wasPressed);
  }

  @Override
  public boolean printUnfinished(Address replica) {
    return UnfinishedImport.printAll(replica, screen);
  }
}
