package synod.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Shell;

/** What the scripts of the chart decide. Shell functions stand in for the programs they call. */
@Tag("full")
class ChartScriptsTest {
  /** Three pods of a cluster that began with one. The first pause ends a script with code 9. */
  private static final String CLUSTER =
      """
      exec 3>&1
      NAME=synod NAMESPACE=shop SYNOD_DOMAIN=domain REPLICAS=3 SYNOD_CONF=$TMPDIR/synod.conf
      SETTINGS='{ id = 1, }'
      echo "$SETTINGS" >"$SYNOD_CONF"
      echo 3 >"$TMPDIR/pods"
      SECRETS='p and t' LISTENS=true
      echo "$SECRETS" >"$TMPDIR/secrets"
      CERTIFICATES=$TMPDIR OPTIONS=-Xmx1g
      nc() { $LISTENS; }
      VALID=true SERVES=true SEEN=2 READY=3 UPDATED=3 OUTDATED= EVICTABLE=none
      sleep() { exit 9; }
      timeout() { shift; "$@"; }
      synod() {
        [ $1 != preflight ] || { echo "$SYNOD_JAVA_OPTS $*" >&3 && $VALID; return; }
        case $2 in
          help) $VALID ;;
          members) $SERVES && printf '%s\\n' 'id  role     reached' \\
            ' 1  voter    no' ' 2  voter *  yes' ' 3  voter    yes' 'epoch 1 from slot 20' ;;
          *) echo "$2" ;;
        esac
      }
      wget() {
        case $* in
          */version) ;;
          */statefulsets/*) printf '    "%s": %s,\\n' generation 2 observedGeneration $SEEN \\
            readyReplicas $READY updatedReplicas $UPDATED updateRevision '"new"' ;;
          *hash!=new) printf '  "statefulset.kubernetes.io/pod-name": "%s"\\n' $OUTDATED ;;
          */$EVICTABLE/eviction) echo "evicted $EVICTABLE" >&3 ;;
          *) return 1 ;;
        esac
      }
      """;

  private static final Shell SILENT = new Shell(0, "");
  private static final int WAITS = 9;

  @TempDir Path directory = Path.of("");

  private Shell run(String script, String given) throws Exception {
    String text = Files.readString(Path.of("src/dist/chart/scripts", script + ".sh"));
    return Shell.run(String.join("\n", "export TMPDIR='" + directory + "'", CLUSTER, given, text));
  }

  private void assertRefused(String given, String advice) throws Exception {
    Shell check = run("check", given);
    assertEquals(1, check.exitCode(), check.output());
    assertTrue(check.output().contains(advice), check.output());
  }

  @Test
  void onlyALeaderHandsOverAndOnlyToAVoterThatIsReached() throws Exception {
    assertEquals(new Shell(0, "lead 3\n"), run("hand-over", "HOSTNAME=synod-2"));
    assertEquals(SILENT, run("hand-over", "HOSTNAME=synod-3"));
    assertEquals(SILENT, run("hand-over", "HOSTNAME=synod-2 SERVES=false"));
  }

  @Test
  void theCheckPassesAnInstallationMorePodsAndARepair() throws Exception {
    assertEquals(SILENT, run("check", "rm \"$SYNOD_CONF\"; REPLICAS=1"));
    assertEquals(SILENT, run("check", "REPLICAS=5"));
    assertEquals(SILENT, run("check", "SERVES=false"));
  }

  @Test
  void theCheckRefusesANewClusterThatWouldNeverStart() throws Exception {
    String one = "rm \"$SYNOD_CONF\"; ";
    String two = one + "SETTINGS='{ id = 1, }\n{ id = 2, }' ";

    assertRefused(one + "REPLICAS=3", "set initialReplicas to 3");
    assertRefused(two + "REPLICAS=1", "set initialReplicas to 1");
    assertEquals(SILENT, run("check", two + "REPLICAS=3"));
  }

  @Test
  void theCheckLetsNoMemberLoseItsPod() throws Exception {
    assertRefused("REPLICAS=1", "'member remove 2 3'");
    assertRefused("REPLICAS=2 SERVES=false", "all 3 pods have to stay");
  }

  @Test
  void theCheckRefusesSettingsWithWhichNoReplicaStarts() throws Exception {
    assertRefused("VALID=false", "cannot start");
    assertRefused("SETTINGS='{ id = 1, }\n{ id = 2, }'", "set initialReplicas to 1");
  }

  @Test
  void withCertificatesTheCheckIsThatOfTheLauncher() throws Exception {
    Files.createFile(directory.resolve("ca.pem"));

    assertEquals(new Shell(0, "-Xmx1g preflight 1\n"), run("check", ""));
    assertRefused("VALID=false", "cannot start");
  }

  @Test
  void theCheckRefusesOtherSecretsThatAServingStoreDoesNotTake() throws Exception {
    String other = "SECRETS='p and u' ";

    assertRefused(other + "SERVES=false", "p and u give no access");
    assertEquals(SILENT, run("check", other));
    assertEquals(SILENT, run("check", other + "SERVES=false LISTENS=false"));
  }

  @Test
  void anUpdateEndsOnlyWhenAllPodsAreNewAndReady() throws Exception {
    assertEquals(0, run("update", "").exitCode());
    assertEquals(WAITS, run("update", "READY=2").exitCode());
    assertEquals(WAITS, run("update", "UPDATED=2").exitCode());
    assertEquals(WAITS, run("update", "SEEN=1").exitCode());
  }

  @Test
  void anUpdateGoesPastPodsThatTheBudgetProtects() throws Exception {
    assertEquals(
        new Shell(WAITS, "2 of 3 pods are ready; to restart: a b\nevicted b\n"),
        run("update", "READY=2 UPDATED=1 OUTDATED='a b' EVICTABLE=b SERVES=false"));
  }

  @Test
  void anUpdateAddsAllNewcomersInOneStep() throws Exception {
    assertEquals(
        """
        3 of 5 pods are ready; to restart: none
        member add 4 synod-4.domain 2551 2561 7001 5 synod-5.domain 2551 2561 7001
        """,
        run("update", "REPLICAS=5 UPDATED=5").output());
  }
}
