package synod.process.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;
import synod.process.ClassArchive;

/**
 * Three replicas behind a router, in network namespaces. No address at which one listens can be
 * reached from elsewhere. The script {@code translated-addresses.sh} has the map.
 */
@Tag("full")
@Tag("protocol")
class TranslatedAddressesIT {
  private static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  private static final String ANNOUNCED = "198\\.51\\.100\\.1 (600[123])";
  private static final int TIMEOUT_MINUTES = 5;

  private String output = "";

  @Test
  void aSentinelClientOutsideFollowsAFailover(@TempDir Path directory) throws Exception {
    Tools.need("unshare", "util-linux");
    Tools.need("ip", "iproute2");
    Tools.need("nft", "nftables");
    Tools.need("redis-cli", "redis-tools");
    assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/redis")), "no python3-redis");
    assumeTrue(
        "root".equals(System.getProperty("user.name")), "only root makes network namespaces");

    run(directory);

    find("without listen.host", "node2 is 127\\.0\\.1\\.1 .* Set listen\\.host = 0\\.0\\.0\\.0");
    find("cluster", "1:6001@.*1:6002@.*198\\.51\\.100\\.1:6003@");
    find("sentinels", "port 26002 .* ip 198\\.51\\.100\\.1 port 26003 ");
    find("roles", ANNOUNCED);
    assertFalse(find("roles", ".*").group().contains("node"), output);
    assertFalse(find("laptop", "^ok .* no route .*").group().contains("not serve"), output);
    find("database 5", "^yes");
    Matcher masters = find("masters", ANNOUNCED + " " + ANNOUNCED);
    assertNotEquals(masters.group(1), masters.group(2), output);
    find("switch", "^synod " + masters.group() + "$");
    find("values", "^kept written$");
  }

  /** Searches the line of the script that has this label. */
  private Matcher find(String label, String pattern) {
    String line =
        output.lines().filter(one -> one.startsWith(label + ": ")).findFirst().orElse(label + ": ");
    Matcher found = Pattern.compile(pattern).matcher(line.substring(label.length() + 2));
    assertTrue(found.find(), label + " lacks " + pattern + ":\n" + output);
    return found;
  }

  /** When the first process of the namespace ends, the system kills all others. */
  private void run(Path directory) throws IOException, InterruptedException {
    Path file = directory.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
            "unshare",
            "--net",
            "--mount",
            "--pid",
            "--fork",
            "--kill-child",
            "bash",
            HOME.resolve("src/acceptance/src/test/resources/translated-addresses.sh").toString(),
            HOME.toString(),
            directory.toString());
    builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("SYNOD_JAVA_OPTS", ClassArchive.forLauncher());
    Process process = builder.redirectErrorStream(true).redirectOutput(file.toFile()).start();
    try {
      boolean hasEnded = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
      output = Files.readString(file);
      assertTrue(hasEnded, "the script does not end:\n" + output);
      assertEquals(0, process.exitValue(), output);
    } finally {
      process.destroyForcibly();
    }
  }
}
