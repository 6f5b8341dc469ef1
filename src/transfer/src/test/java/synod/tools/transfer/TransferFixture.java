package synod.tools.transfer;

import synod.tools.console.ConsoleFixture;
import synod.tools.console.Transfers;

/** A console with import and export, whose screen is a string. */
public class TransferFixture extends ConsoleFixture {
  @Override
  protected final Transfers.Factory transfers() {
    return TransferCommands::new;
  }
}
