package synod.server.discovery;

import java.util.function.BiConsumer;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.diagnostics.Contact;
import synod.diagnostics.Subscription;
import synod.replica.api.Diagnostics;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Guards.Guard;
import synod.server.call.Hold;
import synod.server.call.Holds;
import synod.server.call.WaitReason;

/**
 * Disconnects clients while this replica is cut off. To programs it then looks like a replica that
 * has ended, and operators can still use it.
 *
 * <p>A connection closes without a reply, since no error makes all libraries look for another
 * server: the cluster client of Jedis acts on none, and redis-py needs {@code READONLY} in one mode
 * and {@code CLUSTERDOWN} in the other. Those errors would also claim that a write has failed,
 * although it may have taken effect.
 *
 * <p>Redisson is the exception. It waits three seconds for a reply even if the connection has
 * closed. So its requests wait while a partition is suspected, and get an error before the
 * connection closes if they are not done. That includes a blocking command, which Redisson would
 * send again on a new connection ten times a second. It forgets that command if the master changes
 * at such a moment.
 */
public final class CutOffHold implements Hold {
  /** Redisson tries again after this code, and redis-py takes it for a broken connection. */
  private static final Reply NOT_DONE =
      new Reply.Failure("LOADING this replica is cut off; nothing was done: ask another one");

  private final Diagnostics replica;
  private final Connections connections;
  private final Holds holds;
  private final BiConsumer<Call, Reply> refuse;

  /** {@code refuse} answers a call with an error, also one that waits for a key. */
  public CutOffHold(
      Diagnostics replica, Connections connections, Holds holds, BiConsumer<Call, Reply> refuse) {
    this.replica = replica;
    this.connections = connections;
    this.holds = holds;
    this.refuse = refuse;
  }

  /**
   * Activates this hold while a partition is suspected or confirmed, until the subscription is
   * closed.
   */
  public Subscription follow() {
    update();
    return replica.followCuts(this::update);
  }

  private void update() {
    if (replica.contact() == Contact.IN_TOUCH) {
      holds.remove(this);
      connections.all().stream()
          .filter(each -> each.client().quirks().missesClosing())
          .forEach(Connection::wake);
    } else {
      holds.add(this);
    }
    if (replica.contact() == Contact.CUT_OFF) {
      for (Connection each : connections.all()) {
        if (each.isSubscriber()) {
          each.guarded(Guard.CUT_OFF);
          each.close();
        }
        each.unanswered()
            .filter(CutOffHold::belongsElsewhere)
            .findFirst()
            .ifPresent(this::sendAway);
      }
      // Sent again after the cut, their commands would overwrite what they have written elsewhere
      // since. A copy that has left this machine may still be chosen.
      replica.giveUpPending();
    }
  }

  @Override
  public WaitReason reasonToWait(Call call) {
    if (call.answered() || !belongsElsewhere(call)) {
      return WaitReason.NONE;
    }
    if (replica.contact() == Contact.CUT_OFF) {
      sendAway(call);
      return call.answered() ? WaitReason.NONE : WaitReason.CUT_OFF;
    }
    return getsError(call) ? WaitReason.CUT_OFF : WaitReason.NONE;
  }

  private void sendAway(Call call) {
    call.connection().guarded(Guard.CUT_OFF);
    if (getsError(call)) {
      call.afterAnswer(() -> call.connection().endInput().run());
      call.client().transaction().fail(call.request());
      refuse.accept(call, NOT_DONE);
    } else {
      call.connection().close();
    }
  }

  /** {@code SYNOD DO} gets no such error, because an earlier copy may have taken effect. */
  private static boolean getsError(Call call) {
    return call.client().quirks().missesClosing()
        && call.command().usage().kind() != Kind.EXCLUSIVE
        && call.profile().written().isEmpty()
        && !call.is(0, "synod")
        && call.connection().unanswered().count() == 1;
  }

  private static boolean belongsElsewhere(Call call) {
    return call.has(Trait.GREETS)
        || (call.kind() != Kind.LOCAL && !call.has(Trait.PASSES_CATCH_UP) && !isOfOperator(call));
  }

  private static boolean isOfOperator(Call call) {
    Usage usage = call.command().usage();
    return usage.isIn(Category.ADMIN) || usage.isIn(Category.OPERATOR);
  }
}
