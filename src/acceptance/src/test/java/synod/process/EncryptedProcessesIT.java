package synod.process;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.tools.certificates.Certificates;

/** With TLS between the replicas, which elect leaders while handshakes run. */
@Tag("full")
class EncryptedProcessesIT extends ChangingLeaders {
  @BeforeAll
  void start(@TempDir Path directory) {
    Path certificates = Certificates.in(directory.resolve("certificates"), Processes.THREE.size());
    processes.startThree(
        directory, "tls { certificates = \"" + certificates + "\", clients = off }\n");
  }

  @Override
  List<Integer> successors() {
    return List.of(1, 3, 2, 1, 2, 2);
  }

  @Test
  void everyAcknowledgedPutOutlivesALeaderAndThenAllThree() {
    killLeadersAndThenAll(1);
  }

  /** Without TLS, FiveProcessesIT kills two in each build, and SoakIT any replica. */
  @Test
  @Tag("protocol")
  void everyAcknowledgedPutOutlivesTenLeadersAndThenAllThree() {
    killLeadersAndThenAll(10);
  }
}
