package synod.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link FollowTheLeaderIT} for Predis, which needs replicas with other settings. */
@Tag("full")
@Tag("libraries")
@Tag("alone")
final class PredisIT {
  private static final int SENTINEL_OFFSET = 1;

  @Test
  void predisGoesOnWhenAReplicaIsCutOffFrozenOrKilled(@TempDir Path directory) throws Exception {
    Programs.needPhp("Predis", "php-predis");
    try (Processes processes = new Processes();
        FollowingPrograms programs = new FollowingPrograms(processes, directory)) {
      processes.startThree(
          directory,
          "discovery { follower-role = replica, sentinel-port-offset = " + SENTINEL_OFFSET + " }");
      programs.startScript(php(processes, "worker"));
      programs.startWriter("predis-sentinel", php(processes, "writer"));

      programs.survive(() -> {
        programs.cutOffTheFirst("the leader is cut off");
        programs.gatherAtTheFirst();
        programs.freezeAndKillTheFirst();
      });
    }
  }

  private static List<String> php(Processes processes, String role) {
    String program = Programs.SOURCES.resolve("php/follow.php").toString();
    List<String> command = new ArrayList<>(List.of("php", program, role));
    processes.ids().forEach(id -> command.add("" + (processes.clientPort(id) + SENTINEL_OFFSET)));
    return command;
  }
}
