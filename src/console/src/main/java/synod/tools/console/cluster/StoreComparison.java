package synod.tools.console.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/**
 * Compares the stores of all replicas while they serve. First compares their hashes at every slot
 * that all replicas remember. Then each replica reads its whole store and compares it with its own
 * hash, which detects a damaged disk or memory.
 */
public final class StoreComparison {
  private static final int HASH_TIMEOUT_MS = 5000;
  private static final int CATCH_UP_MS = 30_000;
  private static final int AUDIT_TIMEOUT_MS = 600_000;
  private static final long RETRY_DELAY_MS = 50;

  private final List<Address> replicas;
  private final Screen screen;
  private final List<String> faults = new ArrayList<>();

  public StoreComparison(List<Address> replicas, Screen screen) {
    this.replicas = replicas;
    this.screen = screen;
  }

  /** Fails if any store differs. Names the replicas that do not answer. */
  public void run() throws ConsoleCommand.Failed {
    compareHashes();
    auditStores();
    if (!faults.isEmpty()) {
      throw new ConsoleCommand.Failed(String.join("; ", faults));
    }
  }

  private void compareHashes() throws ConsoleCommand.Failed {
    Hashes hashes = awaitCommonSlots();
    hashes
        .empty()
        .forEach(id -> faults.add("replica " + id + " has nothing yet: 'status' tells why"));
    replicas.stream()
        .filter(replica -> !hashes.replicas().contains(replica.id()))
        .filter(replica -> !hashes.empty().contains(replica.id()))
        .forEach(replica ->
            screen.print(
                screen.style().bad("no answer: ")
                    + replica
                    + ": "
                    + Poll.reasonForSilence(replica)));
    if (hashes.replicas().isEmpty()) {
      throw new ConsoleCommand.Failed(ClusterClient.NO_REPLICA);
    }
    Optional<SlotRange> common = hashes.commonSlots();
    if (common.isEmpty()) {
      faults.add("no slot is remembered by all: " + hashes.appliedSlots());
    } else {
      compare(hashes, common.get());
    }
  }

  /** A replica that has just restarted may first have to catch up. */
  private Hashes awaitCommonSlots() {
    return new Await(Duration.ofMillis(CATCH_UP_MS), RETRY_DELAY_MS)
        .answer(
            () -> Hashes.query(replicas),
            hashes -> hashes.replicas().isEmpty() || hashes.commonSlots().isPresent());
  }

  private void compare(Hashes hashes, SlotRange slots) {
    Optional<Long> different = hashes.firstDifference(slots);
    long shown = different.orElse(slots.last());
    TextTable table = new TextTable("id", "slot", "chain", "keys", "digest");
    hashes.replicas().forEach(id -> table.add(hashes.row(id, shown)));
    screen.print(table);
    if (different.isPresent()) {
      printBatches(hashes, shown, slots);
      faults.add("the stores DIFFER from slot " + shown + " on");
    } else {
      screen.print(
          screen.style().good("equal: ")
              + String.format(
                  Locale.ROOT,
                  "slots %d to %d at %d replicas",
                  slots.first(),
                  slots.last(),
                  hashes.replicas().size()));
    }
  }

  /** Prints the batch that each replica has in the first slot that differs. */
  private void printBatches(Hashes hashes, long slot, SlotRange slots) {
    if (slot == slots.first()) {
      screen.print("this is the oldest slot that all remember: an earlier one may differ too");
    }
    List<Address> up =
        replicas.stream().filter(replica -> hashes.replicas().contains(replica.id())).toList();
    TextTable table = new TextTable("id", "slot", "time", "commands", "");
    Poll.ask(up, CATCH_UP_MS, "SYNOD", "LOG", String.valueOf(slot), "1")
        .forEach((id, reply) -> {
          List<String> row = new ArrayList<>(List.of(String.valueOf(id)));
          row.addAll(ReplicaCommands.logRow(firstLine(reply)));
          table.add(row);
        });
    screen.print(table);
  }

  private static String firstLine(RespReply reply) {
    return reply.items().isEmpty() ? "the slot is not in its log" : reply.items().get(0).text();
  }

  private void auditStores() {
    Poll.ask(replicas, AUDIT_TIMEOUT_MS, "SYNOD", "AUDIT")
        .forEach((id, reply) -> {
          Map<String, String> fields = reply.fields();
          if ("yes".equals(fields.get("sound"))) {
            screen.print("replica " + id + " has read its whole store: it matches its hash");
          } else {
            screen.print("replica " + id + " expects " + fields.get("told"));
            screen.print("replica " + id + " reads   " + fields.get("counted"));
            faults.add("the store of replica " + id + " does not match its hash");
          }
        });
  }

  /** Slots, both ends included. */
  private record SlotRange(long first, long last) {}

  /**
   * The hashes of all replicas that answered.
   *
   * @param bySlot for each replica its lines of {@code SYNOD HASH}: slot, chain, keys, digest
   * @param empty the replicas that have applied no slot
   */
  private record Hashes(Map<Integer, NavigableMap<Long, String>> bySlot, Set<Integer> empty) {

    private static Hashes query(List<Address> replicas) {
      Map<Integer, NavigableMap<Long, String>> hashes = new TreeMap<>();
      Set<Integer> empty = new TreeSet<>();
      Poll.ask(replicas, HASH_TIMEOUT_MS, "SYNOD", "HASH", "1", "10000")
          .forEach((id, reply) -> {
            if (reply instanceof RespReply.Items lines) {
              if (lines.items().isEmpty()) {
                empty.add(id);
              } else {
                hashes.put(id, parse(lines.items()));
              }
            }
          });
      return new Hashes(hashes, empty);
    }

    private static NavigableMap<Long, String> parse(List<RespReply> lines) {
      NavigableMap<Long, String> bySlot = new TreeMap<>();
      for (RespReply line : lines) {
        String text = line.text();
        bySlot.put(Long.parseLong(text.substring(0, text.indexOf(' '))), text);
      }
      return bySlot;
    }

    private Set<Integer> replicas() {
      return bySlot.keySet();
    }

    /** The slots that every replica remembers; empty if there is none. */
    private Optional<SlotRange> commonSlots() {
      long first = bySlot.values().stream().mapToLong(NavigableMap::firstKey).max().orElse(1);
      long last = bySlot.values().stream().mapToLong(NavigableMap::lastKey).min().orElse(0);
      return first <= last ? Optional.of(new SlotRange(first, last)) : Optional.empty();
    }

    private Optional<Long> firstDifference(SlotRange slots) {
      for (long slot = slots.first(); slot <= slots.last(); slot++) {
        long at = slot;
        if (replicas().stream().map(id -> line(id, at)).distinct().count() > 1) {
          return Optional.of(slot);
        }
      }
      return Optional.empty();
    }

    private String line(int id, long slot) {
      NavigableMap<Long, String> hashes = bySlot.get(id);
      return hashes == null ? "" : hashes.getOrDefault(slot, "");
    }

    private List<String> row(int id, long slot) {
      List<String> row = new ArrayList<>(List.of(String.valueOf(id)));
      row.addAll(List.of(line(id, slot).split(" ", 4)));
      return row;
    }

    private String appliedSlots() {
      return bySlot.entrySet().stream()
          .map(e -> "replica " + e.getKey() + " has applied " + e.getValue().lastKey())
          .collect(Collectors.joining(", "));
    }
  }
}
