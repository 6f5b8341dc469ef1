package synod.store.tables;

/** Ends a read at its first change of a table, which it shares with the slots. */
public final class ChangeInRead extends RuntimeException {
  private static final long serialVersionUID = 1;

  ChangeInRead(Table table) {
    super("a read must not change the table " + table, null, false, false);
  }
}
