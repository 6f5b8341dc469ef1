package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * The servers that have the keys of a source: the masters of a Redis Cluster, or the one server
 * that was named. Source: the Redis cluster specification, "Key distribution model" and "Hash
 * tags", and the page of {@code CLUSTER NODES}.
 */
public record Masters(boolean isCluster, List<Master> all) {
  private static final int SLOTS = 16384;
  private static final Pattern ADDRESS =
      Pattern.compile("([^@,]*):(\\d{1,5})(?:@\\d+)?(?:,([^,]*).*)?");
  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

  /**
   * One of the servers.
   *
   * @param id that of a node; empty outside a cluster
   */
  public record Master(String id, String host, int port, BitSet slots) {
    public String name() {
      return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
  }

  /** Asks a server whether it is a node of a cluster, and then for the others. */
  public static Masters of(ImportSource server) throws ConsoleCommand.Failed {
    String host = server.endpoint().host();
    if (!isNode(server)) {
      BitSet every = new BitSet();
      every.set(0, SLOTS);
      return new Masters(false, List.of(new Master("", host, server.endpoint().port(), every)));
    }
    RespReply nodes = server.callOne("CLUSTER", "NODES");
    if (nodes instanceof RespReply.Failure failure) {
      throw new ConsoleCommand.Failed(
          server.name()
              + " is a node of a Redis Cluster, and does not name the masters: "
              + failure.display()
              + ". Give its user +cluster|nodes");
    }
    return parse(nodes.raw(), host, server.endpoint().isEncrypted());
  }

  /** Each user may say {@code HELLO}. Synod names a cluster, but each replica has all keys. */
  private static boolean isNode(ImportSource server) throws ConsoleCommand.Failed {
    String enabled = server.info("cluster").get("cluster_enabled");
    return enabled == null
        ? "cluster".equals(server.callOne("HELLO", "2").fields().get("mode"))
        : enabled.equals("1") && !server.isSynod();
  }

  /**
   * @param asked the host that has answered; a node that has met no other lacks its own address
   * @param needsNames whether certificates are checked, which mostly have names and no addresses
   */
  static Masters parse(String nodes, String asked, boolean needsNames) {
    List<Master> masters = new ArrayList<>();
    for (String line : nodes.lines().toList()) {
      List<String> fields = List.of(line.strip().split(" ", -1));
      Matcher address = ADDRESS.matcher(fields.size() < 8 ? "" : fields.get(1));
      if (address.matches() && List.of(fields.get(2).split(",", -1)).contains("master")) {
        String name = Optional.ofNullable(address.group(3)).orElse("");
        String host = needsNames && !name.isEmpty() ? name : address.group(1);
        BitSet slots = slots(fields.subList(8, fields.size()));
        int port = Integer.parseInt(address.group(2));
        if (!slots.isEmpty()) {
          masters.add(new Master(fields.get(0), host.isEmpty() ? asked : host, port, slots));
        }
      }
    }
    masters.sort(Comparator.comparingInt(master -> master.slots().nextSetBit(0)));
    return new Masters(true, masters);
  }

  /** A slot in brackets is on its way, and still belongs to the node that lists it plainly. */
  private static BitSet slots(List<String> ranges) {
    BitSet slots = new BitSet();
    for (String range : ranges) {
      Matcher ends = RANGE.matcher(range);
      if (ends.matches()) {
        String last = Optional.ofNullable(ends.group(2)).orElse(ends.group(1));
        slots.set(Integer.parseInt(ends.group(1)), Integer.parseInt(last) + 1);
      }
    }
    return slots;
  }

  /**
   * Whether a master still has its slots, and is giving none away. Otherwise some of its keys may
   * be on a node that is not among these masters. Only the master itself knows that.
   */
  public boolean isSteady(Master master, ImportSource server) throws ConsoleCommand.Failed {
    if (!isCluster) {
      return true;
    }
    String nodes = server.callSure("CLUSTER", "NODES").raw();
    return !nodes.contains("->-")
        && parse(nodes, master.host(), false).all().stream()
            .anyMatch(now -> now.id().equals(master.id()) && now.slots().equals(master.slots()));
  }

  /** Fails if keys may be missing, because some slots have no master. */
  public Masters complete() throws ConsoleCommand.Failed {
    int missing = SLOTS - all.stream().mapToInt(master -> master.slots().cardinality()).sum();
    if (missing > 0) {
      throw new ConsoleCommand.Failed(missing + " slots of the Redis Cluster have no master");
    }
    return this;
  }

  /** The masters must be {@link #complete}. */
  public Master ownerOf(String key) {
    int slot = isCluster ? slotOf(key) : 0;
    return all.stream().filter(master -> master.slots().get(slot)).findFirst().orElseThrow();
  }

  /** CRC-16/XMODEM of the key, or of what its first braces enclose. */
  static int slotOf(String key) {
    int open = key.indexOf('{');
    int close = open < 0 ? -1 : key.indexOf('}', open);
    String hashed = close > open + 1 ? key.substring(open + 1, close) : key;
    int crc = 0;
    for (int i = 0; i < hashed.length(); i++) {
      crc ^= hashed.charAt(i) << 8;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : 0x1021);
      }
    }
    return crc & (SLOTS - 1);
  }
}
