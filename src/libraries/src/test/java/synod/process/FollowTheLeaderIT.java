package synod.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that find the leader by Sentinel and by Cluster, as docs/use/clients.md describes it.
 * With each library, one program writes and one waits for jobs in {@code BRPOP}. Meanwhile the
 * leader and a follower are cut off, frozen and killed. Each program soon goes on, and no
 * acknowledged write is lost.
 */
@Tag("full")
@Tag("libraries")
@Tag("alone")
@ExtendWith(SharedCluster.class)
final class FollowTheLeaderIT {
  @TempDir private Path directory;

  @Test
  void programsThatWaitForEverGoOnWhenAReplicaIsCutOffOrKilled(Processes processes)
      throws Exception {
    survive(
        processes,
        false,
        programs -> {
          programs.cutOffTheFirst("the leader is cut off");
          programs.cutOffTheFirst("a follower is cut off");
        });
  }

  @Test
  void programsWithTimeoutsGoOnWhenAReplicaIsFrozenOrKilled(Processes processes) throws Exception {
    survive(processes, true, FollowingPrograms::freezeAndKillTheFirst);
  }

  private void survive(Processes processes, boolean hasTimeouts, Consumer<FollowingPrograms> faults)
      throws Exception {
    Programs.needPython("redis", "python3-redis");
    Programs.needPythonWithRedis7();
    String node = Programs.withNodePackages("node").resolve("follow.mjs").toString();
    String python = Programs.SOURCES.resolve("python/follow.py").toString();
    // In Cluster mode, node-redis stays at its first replica for as long as that serves.
    processes.makeLeader(FollowingPrograms.FIRST);
    try (FollowingLibraries libraries = new FollowingLibraries(processes, hasTimeouts);
        FollowingPrograms programs = new FollowingPrograms(processes, directory)) {
      libraries.all().forEach(programs::startInJava);
      String timeout = hasTimeouts ? "timeouts" : "defaults";
      for (String mode : List.of("sentinel", "cluster")) {
        for (String library : List.of("ioredis", "node-redis")) {
          programs.startWriter(
              library + "-" + mode, withPorts(processes, "node", node, library, mode, timeout));
        }
        // In Cluster mode, redis-py 4.3 waits for five timeouts before it looks for a new master.
        boolean needsNew = hasTimeouts && mode.equals("cluster");
        String interpreter = needsNew ? Programs.PYTHON_WITH_REDIS_7 : Programs.PYTHON;
        programs.startWriter(
            "redis-py-" + mode, withPorts(processes, interpreter, python, mode, timeout));
      }

      programs.survive(() -> faults.accept(programs));
    }
  }

  private static List<String> withPorts(Processes processes, String... words) {
    List<String> command = new ArrayList<>(List.of(words));
    processes.ids().forEach(id -> command.add(String.valueOf(processes.clientPort(id))));
    return command;
  }
}
