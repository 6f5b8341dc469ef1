package synod.tools.offline;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;

/**
 * Three replicas that have started in an {@link OperatorDirectory}, and have written the key k1.
 */
public abstract class OperatorFixture {
  protected OperatorDirectory site;
  protected HandReplicas replicas;

  protected final void begin(Path root, boolean configuresBackups) throws Exception {
    site = new OperatorDirectory(root, configuresBackups);
    replicas = site.replicas();
    site.startAll();
    replicas.write();
  }

  @AfterEach
  protected final void stop() {
    site.close();
  }
}
