package synod.server.call;

/** A counter of the event loop. */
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
