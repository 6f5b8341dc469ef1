package synod.server.discovery;

import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.diagnostics.Contact;
import synod.diagnostics.Subscription;
import synod.replica.api.Diagnostics;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Hold;
import synod.server.call.Holds;

/**
 * Sends clients away while this replica is cut off. To programs it then looks like a replica that
 * has ended, and operators can still use it.
 *
 * <p>A connection closes without a reply, since no error makes all libraries look for another
 * server: the cluster client of Jedis acts on none, and redis-py needs {@code READONLY} in one mode
 * and {@code CLUSTERDOWN} in the other. Those errors would also deny a write that may be done.
 */
public final class CutOffHold implements Hold {
  private final Diagnostics replica;
  private final Connections connections;
  private final Holds holds;

  private CutOffHold(Diagnostics replica, Connections connections, Holds holds) {
    this.replica = replica;
    this.connections = connections;
    this.holds = holds;
  }

  /** Is among the holds during each cut, until the subscription is closed. */
  public static Subscription follow(Diagnostics replica, Connections connections, Holds holds) {
    CutOffHold hold = new CutOffHold(replica, connections, holds);
    hold.update();
    return replica.followCuts(hold::update);
  }

  private void update() {
    if (replica.contact() != Contact.CUT_OFF) {
      holds.remove(this);
      return;
    }
    holds.add(this);
    for (Connection each : connections.all()) {
      if (each.isSubscriber() || each.unanswered().anyMatch(CutOffHold::belongsElsewhere)) {
        each.close();
      }
    }
    // After the cut, their commands would overwrite what they have written elsewhere since.
    replica.giveUpPending();
  }

  @Override
  public boolean admits(Call call) {
    boolean leaves = belongsElsewhere(call) && replica.contact() == Contact.CUT_OFF;
    if (leaves) {
      call.connection().close();
    }
    return !leaves && call.connection().isOpen();
  }

  private static boolean belongsElsewhere(Call call) {
    return call.has(Trait.GREETS)
        || (call.kind() != Kind.LOCAL && !call.has(Trait.PASSES_CATCH_UP) && !isOfOperator(call));
  }

  private static boolean isOfOperator(Call call) {
    var usage = call.spec().orElseThrow().resolve(call.arguments()).usage();
    return usage.isIn(Category.ADMIN) || usage.isIn(Category.OPERATOR);
  }
}
