package synod.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The parts of the heap fit, and the manual shows them. {@code -Dbounds.write=true} renews it. */
final class HeapPlanTest {
  private static final long MIB = 1 << 20;

  /** What {@code -Xmx256m} leaves to objects: one survivor space is always empty. */
  private static final long SMALLEST = 249 * MIB;

  private static final Path PAGE = Path.of("docs/internals/architecture.md");

  @Test
  void thePartsFitIntoEachHeapUpToTheDefaultLimitOfTheState() {
    for (long heap = SMALLEST; heap < 256 * 1024 * MIB; heap += heap / 16) {
      for (int percent = 0; percent <= 100; percent++) {
        HeapPlan plan = withHistory(heap, HeapPlan.fullState(heap) / 100 * percent, Long.MAX_VALUE);
        long ofStore = plan.state() + plan.history() + plan.snapshot() + plan.slot();
        long all = plan.process() + ofStore + plan.replication() + plan.clients();

        assertTrue(all <= heap, () -> plan + " takes " + all);
      }
    }
  }

  @Test
  void theLargestRequestFitsHoweverFullTheHeapIs() {
    for (long heap = 64 * MIB; heap < 256 * 1024 * MIB; heap *= 2) {
      HeapPlan plan = new HeapPlan(heap, heap);
      Accounts accounts = new Accounts(plan::clients);

      assertTrue(accounts.capacity(Account.REQUESTS) > HeapPlan.largestRequest(plan.scale()));
    }
  }

  @Test
  void theOwnPartsOfTheAccountsAddUp() {
    assertEquals(Account.PARTS, Arrays.stream(Account.values()).mapToInt(Account::parts).sum());
  }

  @Test
  void theManualShowsThePlan() throws IOException {
    assertTable(
        "| part, in MiB | 256 MiB, empty | 256 MiB, full | 1 GiB, empty | 1 GiB, full | 8 GiB, full |\n",
        "| --- | --- | --- | --- | --- | --- |\n"
            + row("the process: libraries, idle connections, diagnostics", HeapPlan::process)
            + row("the state", HeapPlan::state)
            + row("the change history for `SYNOD WATCH`", HeapPlan::history)
            + row("records that change while a snapshot is written", HeapPlan::snapshot)
            + row("the slot that is being applied", HeapPlan::slot)
            + row("copies of commands on their way through the log", HeapPlan::replication)
            + row("clients", HeapPlan::clients));
  }

  private static String row(String name, ToLongFunction<HeapPlan> part) {
    return List.of(plan(256, 0), plan(256, 1), plan(1024, 0), plan(1024, 1), plan(8192, 1)).stream()
        .map(plan -> Long.toString(Math.round((double) part.applyAsLong(plan) / MIB)))
        .collect(Collectors.joining(" | ", "| " + name + " | ", " |\n"));
  }

  private static HeapPlan plan(long mebibytes, int fullness) {
    return withHistory(mebibytes * MIB, fullness * HeapPlan.fullState(mebibytes * MIB), 16 * MIB);
  }

  private static HeapPlan withHistory(long heap, long state, long configured) {
    return new HeapPlan(heap, state, Math.min(configured, new HeapPlan(heap, state).maxHistory()));
  }

  @Test
  void theManualShowsTheAccounts() throws IOException {
    StringBuilder rows = new StringBuilder("| --- | --- | --- | --- |\n");
    for (Account each : Account.values()) {
      String part = each.parts() + "/" + Account.PARTS;
      List<String> cells = List.of("`" + each.label() + "`", each.content(), part, each.whenFull());
      rows.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    assertTable("| account | holds | quota | while it is full |\n", rows.toString());
  }

  private static void assertTable(String head, String rows) throws IOException {
    String page = Files.readString(PAGE);
    assertTrue(page.contains(head), head);
    int start = page.indexOf(head) + head.length();
    int end = page.indexOf("\n\n", start - 1) + 1;
    if (Boolean.getBoolean("bounds.write")) {
      Files.writeString(PAGE, page.substring(0, start) + rows + page.substring(end));
    } else {
      assertEquals(rows, page.substring(start, end), "renew it with -Dbounds.write=true");
    }
  }
}
