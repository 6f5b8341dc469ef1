package synod.base;

/** The name of a key in one of the numbered databases. */
public record DatabaseKey(int database, Bytes name) implements Comparable<DatabaseKey> {
  @Override
  public int compareTo(DatabaseKey that) {
    int order = Integer.compare(database, that.database);
    return order == 0 ? name.compareTo(that.name) : order;
  }
}
