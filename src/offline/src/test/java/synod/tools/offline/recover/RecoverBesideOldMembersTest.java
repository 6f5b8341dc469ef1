package synod.tools.offline.recover;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.storage.DirectoryContent;
import synod.tools.offline.OperatorFixture;

/** {@code recover} on the machine of replica 3, while the other two still run. */
final class RecoverBesideOldMembersTest extends OperatorFixture {
  @BeforeEach
  void stopTheThird(@TempDir Path root) throws Exception {
    begin(root, false);
    replicas.stop(3);
  }

  @Test
  void asksTheMembersThatOnlyTheDirectoryNames() throws Exception {
    site.configure(List.of(3), "");

    site.type("recover 3").is(1, "1 at 127.0.0.1:7001, 2 at 127.0.0.1:7002", "The store serves");

    assertTrue(DirectoryContent.hasVotedIn(1, replicas.data(3)));
    assertTrue(Files.notExists(replicas.data(3).resolve("before-recovery.1")));
  }

  @Test
  void aQuorumThatAsksForAPasswordMayServe() throws Exception {
    replicas.requirePassword();
    site.type("recover 3 --to result").is(1, "They are a quorum");
    site.type("recover 1 --from result").is(1);

    site.configure(List.of(3), "");
    site.type("recover 3").is(1, "They are a quorum");
  }

  @Test
  void theSameLineSucceedsOnceTheQuorumHasStopped() {
    replicas.requirePassword();
    site.type("recover 3 --to result").is(1);

    replicas.stop(2);

    site.type("recover 3 --to result").is(0, "ready to start: replica 3");
  }
}
