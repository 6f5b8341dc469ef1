package synod.store.tables;

/** Ends a read whose reply would be {@link synod.commands.Reply#NEEDS_SLOT}. */
public final class ReadNeedsSlot extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ReadNeedsSlot() {
    super("the read needs a later slot", null, false, false);
  }
}
