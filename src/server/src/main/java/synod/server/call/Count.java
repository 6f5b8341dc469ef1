package synod.server.call;

/** A counter that only the event loop may use. */
public final class Count {
  private long sum;

  public void increment() {
    sum++;
  }

  public void add(long more) {
    sum += more;
  }

  public long sum() {
    return sum;
  }

  void reset() {
    sum = 0;
  }

  @Override
  public String toString() {
    return Long.toString(sum);
  }
}
