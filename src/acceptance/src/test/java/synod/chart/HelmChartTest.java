package synod.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Shell;

/** What Helm makes of the chart. */
@Tag("full")
@Tag("tools")
class HelmChartTest {
  private static final String CHART = " src/dist/chart --kube-version 1.29.0 ";
  private static final String SECRETS = "--set password.existingSecret=p,tls.existingSecret=t ";

  @BeforeAll
  static void needHelm() throws Exception {
    assumeTrue(Shell.run("command -v helm").exitCode() == 0, "helm is not installed");
  }

  private static String output(String command) throws Exception {
    Shell ended = Shell.run(command);
    assertEquals(0, ended.exitCode(), ended.output());
    return ended.output();
  }

  private static String rendered(String options) throws Exception {
    return output("helm template shop" + CHART + SECRETS + options);
  }

  private static String pod(String values) throws Exception {
    String set = rendered("-s templates/replicas.yaml --set " + values);
    return set.substring(set.indexOf("  template:"));
  }

  private static void assertRefused(String options, String reason) throws Exception {
    Shell ended = Shell.run("helm template shop" + CHART + options);
    assertEquals(1, ended.exitCode(), options);
    assertTrue(ended.output().contains(reason), ended.output());
  }

  @Test
  void theManifestIsMadeFromTheChart() throws Exception {
    assertEquals(
        output("src/dist/manifest.sh"),
        Files.readString(Path.of("docs/kubernetes.yaml")),
        "type: src/dist/manifest.sh >docs/kubernetes.yaml");
  }

  @Test
  void helmLintAcceptsIt() throws Exception {
    output("helm lint --strict" + CHART + SECRETS);
  }

  @Test
  void withoutAClusterItMakesNoSecrets() throws Exception {
    assertRefused("--set password.existingSecret=p", "each run would make other secrets");
    assertRefused("--set tls.existingSecret=t", "each run would make other secrets");

    String all = rendered("--set tls.existingSecret=,tls.issuerRef.name=company -n sales");
    assertTrue(all.contains("- \"*.shop-synod.sales.svc.cluster.local\""), all);
    assertFalse(all.contains("kind: Secret"), all);
  }

  @Test
  void certManagerDoesNotWriteIntoTheSecretThatTheChartMakes() throws Exception {
    String all = rendered("--set tls.existingSecret=,tls.issuerRef.name=company");

    assertTrue(all.contains("secretName: shop-synod-issued"), all);
    assertFalse(all.contains("shop-synod-tls"), all);
  }

  @Test
  void aPodHasItsSettingsAndDoesNotChangeWithTheNumberOfReplicas() throws Exception {
    String three = pod("replicas=3");

    assertTrue(pod("settings=clients.monitor=true").contains("clients.monitor=true"));
    assertEquals(three, pod("replicas=5,initialReplicas=3"));
  }

  @Test
  void theListOfMembersOutlastsAnUninstallation() throws Exception {
    String configuration = rendered("-s templates/configuration.yaml");

    assertTrue(configuration.contains("helm.sh/resource-policy: keep"), configuration);
  }

  @Test
  void aSoleReplicaBeginsNoClusterOnceItHasPeers() throws Exception {
    assertFalse(pod("replicas=1").contains("name: SYNOD_JOIN"));
    assertTrue(pod("replicas=3,initialReplicas=1").contains("name: SYNOD_JOIN"));
  }

  @Test
  void theHeapFollowsTheLimitUnlessItIsGiven() throws Exception {
    String small = pod("resources.limits.memory=512Mi");

    assertTrue(small.contains("value: \"-XX:MaxRAMPercentage=50\""), small);
    assertFalse(small.contains("2Gi"), "Kubernetes refuses a request above the limit");
    assertTrue(pod("resources.limits=null").contains("value: \"-Xmx1g\""));
    assertTrue(pod("javaOptions=-Xmx3g").contains("value: \"-Xmx3g\""));
    assertTrue(pod("javaOptions=").contains("SYNOD_JAVA_OPTS, value: \"\""));
  }

  @Test
  void labelsAndAnnotationsAreStringsAndLeaveTheSelectorAlone() throws Exception {
    String all =
        rendered(
            "--set jobs.podAnnotations.inject=false,jobs.podLabels.team=7,podLabels.team=7"
                + " --set 'podLabels.app\\.kubernetes\\.io/name=other'");

    assertTrue(all.contains("annotations: {\"inject\":\"false\"}"), all);
    assertTrue(all.contains("{\"app.kubernetes.io/name\":\"shop-synod\",\"team\":\"7\"}"), all);
    assertTrue(
        all.contains("{\"app.kubernetes.io/name\":\"shop-synod-check\",\"team\":\"7\"}"), all);
  }

  @Test
  void aLargeNumberStaysALabel() throws Exception {
    assertTrue(rendered("--set-json podLabels.build=20240101").contains("\"build\":\"20240101\""));
  }

  @Test
  void theValuesThatVersion030LackedMayBeMissing() throws Exception {
    String missing =
        Stream.of(
                "networkPolicy",
                "affinity",
                "topologySpreadConstraints",
                "podLabels",
                "extraVolumes",
                "extraVolumeMounts",
                "metrics.podMonitor",
                "metrics.prometheusRule",
                "jobs.podLabels")
            .collect(Collectors.joining("=null,", "--set ", "=null"));

    assertEquals(rendered(""), rendered(missing));
    assertTrue(pod("resources=null").contains("value: \"-Xmx1g\""));
  }

  @Test
  void theNetworkPolicyCanBeNarrowedOrLeftOut() throws Exception {
    String policy =
        rendered(
            "-s templates/network-policy.yaml"
                + " --set 'networkPolicy.clients[0].podSelector.matchLabels.app=shop'"
                + " --set 'networkPolicy.metrics[0].ipBlock.cidr=10.1.0.0/16'");

    assertEquals(3, policy.lines().filter(line -> line.contains("from:")).count(), policy);
    assertTrue(policy.contains("[shop-synod, shop-synod-check, shop-synod-update]"), policy);
    assertFalse(rendered("--set networkPolicy.enabled=false").contains("NetworkPolicy"));
  }

  @Test
  void anAffinityReplacesOnlyItsOwnKind() throws Exception {
    String byNode = pod("affinity.nodeAffinity.a=b");
    String byPod = pod("affinity.podAntiAffinity.a=b");

    assertTrue(byNode.contains("nodeAffinity: {") && byNode.contains("topologyKey"), byNode);
    assertTrue(byPod.contains("podAntiAffinity: {") && !byPod.contains("topologyKey"), byPod);
  }

  @Test
  void aPodTakesFurtherVolumes() throws Exception {
    String pod = pod("'extraVolumes[0].name=own,extraVolumeMounts[0].mountPath=/own'");

    assertTrue(
        pod.contains("- {\"name\":\"own\"}") && pod.contains("- {\"mountPath\":\"/own\"}"), pod);
  }

  @Test
  void thePrometheusOperatorGetsTheMetricsAndTheAlarms() throws Exception {
    String all =
        rendered("--set metrics.podMonitor.enabled=true,metrics.prometheusRule.enabled=true");

    assertTrue(all.contains("kind: PodMonitor") && all.contains("alert: SynodNoQuorum"), all);
    assertFalse(rendered("").contains("monitoring.coreos.com"));
  }

  /** The notes need a cluster, so a copy of the chart shows what they would find. */
  @Test
  void findsTheNamesThatACertificateLacks(@TempDir Path copy) throws Exception {
    output("cp -R src/dist/chart/. " + copy);
    Files.writeString(
        copy.resolve("templates/probe.yaml"),
        """
        {{- $own := genSelfSignedCert "x" nil (list "a.example" "db.shop.example") 1 }}
        lacks:{{ include "synod.missingNames" (list $own.Cert (list "a.example" "shop.example" "b.example")) }}
        """);

    String shown =
        output(
            "helm template shop "
                + copy
                + " --kube-version 1.29.0 "
                + SECRETS
                + "-s templates/probe.yaml");

    assertTrue(shown.contains("lacks: shop.example b.example\n"), shown);
  }

  @Test
  void wrongValuesAreRefused() throws Exception {
    assertRefused(SECRETS + "--set replicaCount=5", "replicaCount");
    assertRefused(SECRETS + "--set replicas=10", "replicas");
    assertRefused(SECRETS + "--set tls.issuerRef.name=company", "only one of");
  }
}
