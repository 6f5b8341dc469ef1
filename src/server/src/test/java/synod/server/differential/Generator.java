package synod.server.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import synod.server.differential.Family.Line;
import synod.server.differential.Family.Use;

/**
 * Makes the sequence of one seed. It stays with a few families, so that their commands meet on the
 * same keys. Some requests are damaged, and some run in a script or a transaction.
 */
final class Generator {
  private static final int STEPS = 80;

  private static final List<String> SCRIPTS =
      List.of(
          "return redis.pcall(unpack(ARGV))", "redis.setresp(3) return redis.pcall(unpack(ARGV))");

  /** None of them is a short time to live, which would end in one server first. */
  private static final List<String> BAD_ARGUMENTS =
      List.of(
          "x",
          "",
          "0",
          "-1",
          "1.5",
          "01",
          "nan",
          "9223372036854775807",
          "-9223372036854775808",
          "9223372036854775808");

  private final SplittableRandom random;
  private final List<String> scripts;
  private final List<Family> chosen = new ArrayList<>();

  /** Requests that stay together when a sequence is shrunk. */
  record Step(List<Request> requests) {}

  /** The first family is the common one. The seeds go through the others in turn. */
  Generator(long seed, List<Family> families) {
    random = new SplittableRandom(seed);
    // A map that has been a table of Lua has no order, and RESP2 would not show that it is a map.
    scripts = protocol(seed) == 3 ? SCRIPTS : SCRIPTS.subList(0, 1);
    Family main = families.get(1 + (int) (seed / 2 % (families.size() - 1)));
    Family second = families.get(random.nextInt(families.size()));
    chosen.addAll(List.of(main, main, main, main, main, second, second, families.get(0)));
  }

  /** Each family is tried in both versions of RESP. */
  static int protocol(long seed) {
    return 2 + (int) (seed % 2);
  }

  /** Leaves out the steps that are known to have another effect. */
  List<Step> sequence(KnownDifferences known) {
    List<Step> steps = new ArrayList<>();
    while (steps.size() < STEPS) {
      steps.add(step());
    }
    steps.removeIf(step -> step.requests().stream().anyMatch(known::hasOtherEffect));
    return steps;
  }

  Step step() {
    return new Step(isOneIn(10) ? transaction() : single());
  }

  private List<Request> single() {
    Family family = oneOf(chosen);
    Line line = oneOf(family.lines());
    List<Request> requests = draw(line, family);
    if (mayBeNested(line) && isOneIn(line.use() == Use.NESTED ? 2 : 8)) {
      return inScripts(requests);
    }
    return line.use() == Use.NESTED ? inTransaction(requests) : requests;
  }

  private List<Request> transaction() {
    List<Request> requests = new ArrayList<>();
    for (int left = random.nextInt(1, 5); left > 0; left--) {
      Family family = oneOf(chosen);
      Line line = oneOf(family.lines());
      if (mayBeNested(line)) {
        requests.addAll(isOneIn(8) ? inScripts(draw(line, family)) : draw(line, family));
      }
    }
    return inTransaction(requests);
  }

  private static List<Request> inTransaction(List<Request> requests) {
    List<Request> all = new ArrayList<>(List.of(Request.of("multi")));
    all.addAll(requests);
    all.add(Request.of("exec"));
    return all;
  }

  private List<Request> inScripts(List<Request> requests) {
    return requests.stream().map(request -> request.inScript(oneOf(scripts))).toList();
  }

  private static boolean mayBeNested(Line line) {
    return line.use() != Use.ALONE && line.use() != Use.FRESH;
  }

  private List<Request> draw(Line line, Family family) {
    boolean mayBeDamaged = line.use() == Use.ANY || line.use() == Use.NESTED;
    return line.draw(random, family).stream()
        .map(request -> mayBeDamaged && isOneIn(8) ? damaged(request) : request)
        .toList();
  }

  private Request damaged(Request request) {
    List<String> command = new ArrayList<>(request.command());
    int how = command.size() == 1 ? 0 : random.nextInt(5);
    switch (how) {
      case 0 -> command.add(oneOf(BAD_ARGUMENTS));
      case 1 -> command.removeLast();
      default -> command.set(random.nextInt(1, command.size()), oneOf(BAD_ARGUMENTS));
    }
    return request.with(command);
  }

  private boolean isOneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
