package synod.tools.sim.net;

import java.util.List;
import java.util.SplittableRandom;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/**
 * The quality of a connection.
 *
 * @param window the bytes that the kernels buffer in each direction
 * @param segment the most bytes that arrive at once
 * @param latency in microseconds
 * @param breaks segments in a thousand at which the connection is reset, until the faults end
 * @param isLocal whether the client runs on the machine of the replica
 */
public record Line(int window, int segment, long latency, int breaks, boolean isLocal) {
  public static final Line FAST = new Line(64 << 10, 64 << 10, 20, 0);

  /** From another machine. */
  public Line(int window, int segment, long latency, int breaks) {
    this(window, segment, latency, breaks, false);
  }

  /** One of the lines that a world has. */
  public static Line draw(WorldSettings world, SplittableRandom random) {
    if (random.nextInt(100) >= world.get(Knob.SLOW_SOCKETS)) {
      return FAST;
    }
    return new Line(
        1 << (10 + random.nextInt(7)),
        List.of(5, 40, 1_460, 16 << 10).get(random.nextInt(4)),
        List.of(20, 200, 1_000).get(random.nextInt(3)),
        world.number(Knob.BREAKS));
  }

  public Line unbreakable() {
    return new Line(window, segment, latency, 0);
  }

  public Line local() {
    return new Line(window, segment, latency, breaks, true);
  }
}
