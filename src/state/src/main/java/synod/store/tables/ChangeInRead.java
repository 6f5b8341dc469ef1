package synod.store.tables;

/** Ends a read that tries to change a table. Reads share their tables with the slots. */
public final class ChangeInRead extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ChangeInRead(Table table) {
    super("a read must not change the table " + table, null, false, false);
  }
}
