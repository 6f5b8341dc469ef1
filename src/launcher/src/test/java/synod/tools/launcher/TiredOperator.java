package synod.tools.launcher;

import static synod.tools.offline.HandReplicas.ALL;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import synod.storage.disk.MortalDisk;
import synod.tools.offline.OperatorDirectory;

/**
 * Follows the procedures of the manual in a random order. Each step may be left out, typed twice,
 * typed with a wrong word, or killed.
 */
final class TiredOperator {
  /** A command takes up to about so many steps on the disk. */
  private static final int STEPS = 110;

  private final OperatorDirectory site;
  private final WriteLedger ledger;
  private final Random random;

  /** What a slip of the hand may put in the place of a word. */
  private final List<String> words = new ArrayList<>(List.of("1", "2", "3", "9", "typo", "--to"));

  private final List<String> backups = new ArrayList<>(List.of("backups"));

  /** The lines of each earlier restore or recovery on several machines. */
  private final List<List<String>> shellHistory = new ArrayList<>();

  private String printedId = "00000000deadbeef";

  TiredOperator(OperatorDirectory site, WriteLedger ledger, long seed) {
    this.site = site;
    this.ledger = ledger;
    this.random = new Random(seed * 0x9e3779b97f4a7c15L);
  }

  void work(int tasks) throws IOException {
    for (int task = 0; task < tasks; task++) {
      serve();
      if (site.replicas().serving().isEmpty() && !slips()) {
        beginAgain();
      }
      switch (random.nextInt(10)) {
        case 0 -> restoreOnOneMachine();
        case 1 -> restoreOnSeveralMachines();
        case 2 -> restoreOneLostDisk();
        case 3, 4, 8 -> recoverOnOneMachine();
        case 5 -> recoverOnSeveralMachines();
        case 6 -> repeatEarlierLines();
        case 7 -> clean();
        default -> bootstrap();
      }
    }
    serve();
  }

  // ---------------------------------------------------------------- procedures

  /** Starts all, and lets clients write, also while one replica is down. */
  private void serve() throws IOException {
    for (int id : ALL) {
      ledger.start(id);
    }
    ledger.write();
    if (site.replicas().serving().isPresent() && random.nextBoolean()) {
      backups.add(ledger.backUp());
    }
    if (random.nextBoolean()) {
      ledger.stop(pick(ALL));
    }
    ledger.write();
  }

  /** Most mistakes need a store that serves. */
  private void beginAgain() throws IOException {
    for (int id : ALL) {
      lose(id);
    }
    serve();
  }

  private void restoreOnOneMachine() throws IOException {
    stopAll();
    moveAll();
    type("restore " + pick(backups));
  }

  private void restoreOnSeveralMachines() throws IOException {
    stopAll();
    moveAll();
    String backup = pick(backups);
    type("restore " + backup + " 1");
    List<String> lines = new ArrayList<>();
    for (int id : ALL) {
      lines.add("restore " + backup + " " + id + " --cluster-id " + printedId);
    }
    finishOthers(lines);
  }

  private void restoreOneLostDisk() throws IOException {
    String living =
        site.replicas()
            .serving()
            .map(one -> HexFormat.of().toHexDigits(one.id()))
            .orElse(printedId);
    int lost = pick(ALL);
    lose(lost);
    if (random.nextBoolean()) {
      stopAll();
    }
    type("restore " + pick(backups) + " " + lost + " --cluster-id " + living);
  }

  private void recoverOnOneMachine() throws IOException {
    loseSome();
    stopAll();
    type("recover" + pick(List.of("", "", "", " --no-backups", " --dry-run", " " + pick(words))));
  }

  private void recoverOnSeveralMachines() throws IOException {
    loseSome();
    stopAll();
    String result = site.fresh("result");
    words.add(result);
    type("recover 1 " + pick(List.of("", "data/2 ", "data/2 data/3 ")) + "--to " + result);
    finishOthers(ALL.stream().map(id -> "recover " + id + " --from " + result).toList());
  }

  /** The first machine has done its part without these lines. */
  private void finishOthers(List<String> lines) throws IOException {
    shellHistory.add(lines);
    for (String line : lines.subList(1, lines.size())) {
      type(line);
    }
    if (random.nextBoolean()) {
      serve();
      repeatEarlierLines();
    }
  }

  private void repeatEarlierLines() throws IOException {
    if (!shellHistory.isEmpty()) {
      stopAll();
      if (random.nextInt(4) > 0) {
        moveAll();
      }
      for (String line : pick(shellHistory)) {
        type(line);
      }
    }
  }

  private void clean() throws IOException {
    stopAll();
    ledger.clean(pick(List.of(WriteLedger.Answer.values())), kill());
  }

  private void bootstrap() throws IOException {
    loseSome();
    ledger.bootstrap(pick(ALL), kill());
  }

  // ---------------------------------------------------------------- steps

  private boolean slips() {
    return random.nextInt(14) == 0;
  }

  private void stopAll() {
    ALL.stream().filter(id -> !slips()).forEach(ledger::stop);
  }

  private void moveAll() throws IOException {
    for (int id : ALL) {
      if (!slips()) {
        words.add(ledger.moveAside(id));
      }
    }
    ledger.write();
  }

  private void lose(int id) throws IOException {
    ledger.stop(id);
    ledger.moveAside(id);
  }

  private void loseSome() throws IOException {
    int spared = pick(ALL);
    int trouble = random.nextInt(4);
    for (int id : ALL) {
      // The worst loss is that of all replicas which are up to date.
      if (trouble == 0 ? site.replicas().runs(id) : trouble == 1 && id != spared) {
        lose(id);
      }
    }
  }

  /** After a kill a service manager may start the replicas before the command is repeated. */
  private void type(String line) throws IOException {
    OperatorDirectory.Result result = ledger.type(slips() ? mistyped(line) : line, kill());
    if (result.exitCode() == OperatorDirectory.KILLED && random.nextBoolean()) {
      serve();
      stopAll();
    }
    if (result.exitCode() == OperatorDirectory.KILLED ? !slips() : slips()) {
      result = ledger.type(line, OperatorDirectory.NEVER);
    }
    if (result.exitCode() == 0) {
      result.clusterId().ifPresent(id -> printedId = id);
    }
  }

  private String mistyped(String line) {
    List<String> parts = new ArrayList<>(List.of(line.split(" ", -1)));
    int at = 1 + random.nextInt(parts.size());
    if (at < parts.size()) {
      parts.remove(at);
    }
    if (random.nextInt(3) > 0) {
      parts.add(at, pick(random.nextBoolean() ? words : backups));
    }
    return String.join(" ", parts);
  }

  /** The few steps in which a command decides are worth more kills than the others. */
  private BooleanSupplier kill() {
    return switch (random.nextInt(6)) {
      case 0 -> MortalDisk.after(random.nextInt(STEPS));
      case 1, 2 -> {
        BooleanSupplier soon = MortalDisk.after(random.nextBoolean() ? 0 : random.nextInt(20));
        yield () -> ledger.isHalfDone() && soon.getAsBoolean();
      }
      default -> OperatorDirectory.NEVER;
    };
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
