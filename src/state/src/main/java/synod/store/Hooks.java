package synod.store;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.commands.CalledCommands;
import synod.paxos.CommandResult;
import synod.store.KvStateMachine.ApplyListener;
import synod.store.KvStateMachine.Meter;
import synod.store.events.SlotEvents;
import synod.store.keys.CallTrace;
import synod.store.log.Command;

/**
 * All that a replica has attached to its state machine. The state depends on none of it. Any thread
 * may attach something, also while a slot is applied.
 */
final class Hooks {
  volatile InterimState.Observer observer = InterimState.Observer.NONE;
  volatile Meter meter = new Meter() {};
  volatile UnaryOperator<CommandResult> handOver = UnaryOperator.identity();
  volatile @Nullable CallTrace trace;
  private volatile ApplyListener[] followers = {};

  final Consumer<CalledCommands> ofReads = called -> scriptsCalled(OptionalLong.empty(), called);

  synchronized void follow(ApplyListener follower) {
    followers =
        Stream.concat(Stream.of(followers), Stream.of(follower)).toArray(ApplyListener[]::new);
  }

  synchronized void unfollow(ApplyListener follower) {
    followers =
        Stream.of(followers).filter(other -> !other.equals(follower)).toArray(ApplyListener[]::new);
  }

  boolean wantNotifications() {
    boolean isWanted = false;
    for (ApplyListener follower : followers) {
      isWanted |= follower.wantsNotifications();
    }
    return isWanted;
  }

  boolean wantCommands() {
    boolean isWanted = false;
    for (ApplyListener follower : followers) {
      isWanted |= follower.wantsCommands();
    }
    return isWanted;
  }

  void ran(Command command, long version) {
    for (ApplyListener follower : followers) {
      follower.ran(command, version);
    }
  }

  void applied(SlotEvents events) {
    if (!events.isEmpty()) {
      for (ApplyListener follower : followers) {
        follower.applied(events);
      }
    }
    if (!events.log().isEmpty()) {
      List.of(followers).forEach(follower -> follower.logged(events.log()));
    }
  }

  void scriptsCalled(OptionalLong session, CalledCommands called) {
    for (ApplyListener follower : followers) {
      follower.scriptsCalled(session, called);
    }
  }

  void takesLong() {
    List.of(followers).forEach(ApplyListener::takesLong);
  }

  void works(boolean isFirst) {
    for (ApplyListener follower : followers) {
      follower.works(isFirst);
    }
  }

  void skipped() {
    List.of(followers).forEach(ApplyListener::skipped);
  }
}
