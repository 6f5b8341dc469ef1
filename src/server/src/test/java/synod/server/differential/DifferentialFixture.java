package synod.server.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.RedisServer;
import synod.replica.api.Replica;
import synod.server.ServerFixture;
import synod.server.Tap;
import synod.server.differential.Generator.Step;
import synod.server.differential.Trial.Difference;

/**
 * Random sequences of all commands have the replies, the notifications and the final state that
 * they have in a real server, but for the {@link KnownDifferences}.
 *
 * <pre>
 *   -Ddifferential.seeds=10000     tries more sequences
 *   -Ddifferential.seed=N          begins with this seed, and tries only it unless told otherwise
 *   -Ddifferential.families=a,b    uses only these files of src/test/resources/differential
 * </pre>
 */
abstract class DifferentialFixture extends ServerFixture {
  private static final long FIRST_SEED = Long.getLong("differential.seed", 0);
  private static final String FAMILIES = System.getProperty("differential.families", "");
  private static final int MAX_REPORTED = Integer.getInteger("differential.reported", 10);

  private final Reference reference;
  private final long seeds;
  private RedisServer real;
  private KnownDifferences known;
  private List<Family> families;
  private Trial.Servers servers;

  DifferentialFixture(Reference reference) {
    this.reference = reference;
    boolean isSingle = Long.getLong("differential.seed") != null;
    this.seeds = Long.getLong("differential.seeds", isSingle ? 1 : reference.seeds);
  }

  /** The replica has no disk, and {@code SAVE} must succeed. */
  @Override
  public Replica served() {
    Tap tap = new Tap(replica, loop::await);
    tap.skipSnapshots();
    return tap.front();
  }

  @BeforeEach
  void startReference(@TempDir Path directory) throws IOException, InterruptedException {
    real = reference.start(directory);
    known = new KnownDifferences(reference);
    List<Family> all = reference.families();
    List<String> wanted = List.of(("common," + FAMILIES).split(",", -1));
    families = all.stream().filter(it -> FAMILIES.isEmpty() || wanted.contains(it.name())).toList();
    servers = new Trial.Servers(real.port(), server.port(), resets(), new Judge(all, known));
  }

  @AfterEach
  void stopReference() {
    if (real != null) {
      real.close();
    }
  }

  private List<List<String>> resets() {
    List<List<String>> all = new ArrayList<>();
    for (Family family : families) {
      RequestTemplate.Draw draw =
          new RequestTemplate.Draw(new SplittableRandom(0), family.variables());
      family.resets().forEach(reset -> all.add(draw.from(reset)));
    }
    return all;
  }

  @Test
  void randomSequencesHaveTheSameResults() {
    Map<String, String> found = new LinkedHashMap<>();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds && found.size() < MAX_REPORTED; seed++) {
      List<Step> steps = new Generator(seed, families).sequence(known);
      int protocol = Generator.protocol(seed);
      Optional<Difference> difference = Trial.run(steps, protocol, servers);
      if (difference.isPresent() && !found.containsKey(difference.get().topic())) {
        String shrunk = shrink(steps, protocol, difference.get()).description();
        found.put(difference.get().topic(), "\nseed " + seed + ", RESP" + protocol + "\n" + shrunk);
      }
    }

    assertEquals(0, found.size(), () -> String.join("\n", found.values()) + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%R~*", "%W~* &*", "~*0 %R~*1 &c0"})
  void requestsNeedTheSameRights(String rules) throws IOException {
    Map<String, String> found = new TreeMap<>();
    try (Peer theirs = new Peer(real.port());
        Peer ours = new Peer(server.port())) {
      String[] user = ("acl setuser u +@all " + rules).split(" ", -1);
      assertEquals(theirs.ask(user), ours.ask(user));
      for (Request request : samples()) {
        Request dryRun = request.asDryRunOf("u");
        theirs.send(dryRun.arguments());
        ours.send(dryRun.arguments());
        WireReply expected = theirs.read();
        WireReply actual = ours.read();
        if (!servers.judge().accepts(dryRun, expected, actual)) {
          found.put(request.name(), "\n" + dryRun + ": " + expected + ", but " + actual);
        }
      }
    }

    assertEquals(List.of(), List.copyOf(found.values()));
  }

  /** Some requests of each line. */
  private Set<Request> samples() {
    SplittableRandom random = new SplittableRandom(FIRST_SEED);
    Set<Request> all = new LinkedHashSet<>();
    for (Family family : families) {
      for (Family.Line line : family.lines()) {
        for (int i = 0; i < seeds / 60 && line.use() != Family.Use.FRESH; i++) {
          line.draw(random, family).stream()
              .filter(request -> !known.hasOtherEffect(request))
              .forEach(all::add);
        }
      }
    }
    return all;
  }

  /** Removes ever smaller runs of steps, as long as the difference stays. */
  private Difference shrink(List<Step> all, int protocol, Difference first) {
    List<Step> steps = all;
    Difference shortest = first;
    for (int length = Integer.highestOneBit(all.size()); length > 0; length /= 2) {
      for (int end = steps.size(); end > 0; end -= length) {
        List<Step> fewer = new ArrayList<>(steps);
        fewer.subList(Math.max(0, end - length), end).clear();
        Optional<Difference> difference = Trial.run(fewer, protocol, servers);
        if (difference.isPresent() && difference.get().topic().equals(first.topic())) {
          steps = fewer;
          shortest = difference.get();
        }
      }
    }
    return shortest;
  }
}
