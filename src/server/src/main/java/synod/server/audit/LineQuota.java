package synod.server.audit;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Limits the lines of one kind: {@link #BURST} at once, and then one a minute. The others are
 * counted. Each user, command and outcome is a kind of its own, so a program that repeats one act
 * hides no other. Times are those of the clock of the loop.
 */
final class LineQuota {
  static final int BURST = 100;
  static final long PERIOD = TimeUnit.MINUTES.toNanos(1);

  /** Beyond this many kinds, further users share their quotas. */
  private static final int MAX_KINDS = 256;

  private static final String OTHERS = "(others)";

  private final Map<Kind, Account> accounts = new HashMap<>();
  private final Consumer<Omitted> report;

  private record Kind(String user, String command, Act.Result result) {}

  /** The number of acts that were not logged, and the last of them. */
  record Omitted(long count, Act last) {}

  private static final class Account {
    private int left = BURST;
    private long renewedAt;
    private long omitted;
    private Act last;

    Account(long now, Act first) {
      this.renewedAt = now;
      this.last = first;
    }
  }

  LineQuota(Consumer<Omitted> report) {
    this.report = report;
  }

  /** Whether the act gets a line. */
  boolean admits(Act act, long now) {
    Kind kind = new Kind(act.author().user(), act.command(), act.result());
    if (accounts.size() >= MAX_KINDS && !accounts.containsKey(kind)) {
      kind = new Kind(OTHERS, act.command(), act.result());
    }
    Account account = accounts.computeIfAbsent(kind, absent -> new Account(now, act));
    if (account.left > 0) {
      account.left--;
      return true;
    }
    account.omitted++;
    account.last = act;
    return false;
  }

  /**
   * Gives each kind one more line a minute. The line reports the omitted acts if there are any, and
   * otherwise remains available for the next act.
   */
  void sweep(long now) {
    accounts
        .values()
        .removeIf(account -> now - account.renewedAt >= PERIOD && !renew(account, now));
  }

  /** Reports all that was omitted. */
  void flush(long now) {
    accounts.values().forEach(account -> renew(account, now));
  }

  /** Returns whether the account is still needed. */
  private boolean renew(Account account, long now) {
    account.renewedAt = now;
    if (account.omitted > 0) {
      report.accept(new Omitted(account.omitted, account.last));
      account.omitted = 0;
      return true;
    }
    account.left++;
    return account.left < BURST;
  }
}
