package synod.tools.sim.checks;

import java.util.ArrayList;
import java.util.List;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.Timeline;
import synod.tools.sim.world.World;

/**
 * I40: a replica that is cut off while the others serve sends its clients away, so that they find
 * another one. It still answers an operator.
 */
final class CutOffCheck {
  /** In microseconds: several suspect timeouts, by a clock that may be slow. */
  private static final long SENT_AWAY_WITHIN = 4_000_000;

  private static final long SETTLED = 1_000_000;

  private final ClientNetwork network;
  private final World world;

  CutOffCheck(ClientNetwork network) {
    this.network = network;
    this.world = network.world();
  }

  /** The cluster serves, and all its replicas run. */
  void check(SimulatedReplica cut) {
    Timeline timeline = world.timeline();
    RedisConnection subscriber = network.connect(cut);
    subscriber.send("SUBSCRIBE", "nothing");
    RedisConnection worker = network.connect(cut);
    worker.send("BLPOP", "nothing", "0");
    RedisConnection operator = network.connect(cut);
    timeline.run(timeline.now() + SETTLED);
    world.log(() -> "-- " + cut.self() + " is cut off");
    world.network().isolate(cut.self());
    RedisConnection writer = network.connect(cut);
    keepWriting(writer);
    List<RedisConnection> programs = List.of(subscriber, worker, writer);
    boolean areSentAway =
        timeline.poll(SENT_AWAY_WITHIN, () -> programs.stream().noneMatch(RedisConnection::isOpen));
    Invariant.check(areSentAway, "I40: %s is cut off, and keeps its clients", cut.self());
    List<Reply> status = new ArrayList<>();
    operator.send(List.of("SYNOD", "STATUS"), status::add);
    boolean answers =
        timeline.poll(SETTLED, () -> status.stream().anyMatch(reply -> !Replies.isError(reply)));
    Invariant.check(answers, "I40: %s tells an operator %s", cut.self(), status);
    world.network().heal();
  }

  private void keepWriting(RedisConnection writer) {
    if (writer.isOpen()) {
      writer.send(
          List.of("DEL", "nothing"),
          reply -> world.timeline().in(10_000, () -> keepWriting(writer)));
    }
  }
}
