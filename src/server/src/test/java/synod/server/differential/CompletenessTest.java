package synod.server.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.fixtures.RedisServer;
import synod.server.ServerFixture;

/** The differential tests leave out no command, and the manual admits each missing one. */
@Tag("full")
final class CompletenessTest extends ServerFixture {
  private final List<RedisServer> servers = new ArrayList<>();
  private final Map<Reference, Peer> peers = new EnumMap<>(Reference.class);
  private Peer synod;

  @BeforeEach
  void connect(@TempDir Path directory) throws IOException, InterruptedException {
    synod = new Peer(server.port());
    for (Reference reference : Reference.values()) {
      RedisServer real = reference.start(directory);
      servers.add(real);
      peers.put(reference, new Peer(real.port()));
    }
  }

  @AfterEach
  void disconnect() throws IOException {
    synod.close();
    for (Peer peer : peers.values()) {
      peer.close();
    }
    servers.forEach(RedisServer::close);
  }

  @ParameterizedTest
  @EnumSource
  void eachSharedCommandIsGenerated(Reference reference) throws IOException {
    KnownDifferences known = new KnownDifferences(reference);
    Set<String> left = commands(synod);
    left.retainAll(commands(peers.get(reference)));
    left.removeIf(name -> known.hasOtherEffect(Request.of(name.split("\\|", -1))));
    List<Family> families = reference.families();

    for (long seed = 0; seed < reference.seeds; seed++) {
      for (Generator.Step step : new Generator(seed, families).sequence(known)) {
        for (Request request : step.requests()) {
          left.remove(request.name());
          request.command().stream()
              .skip(1)
              .limit(1)
              .forEach(it -> left.remove(request.name() + "|" + it));
        }
      }
    }

    assertEquals(Set.of(), left);
  }

  @Test
  void onlyTheseCommandsAreSynodsOwn() throws IOException {
    Set<String> own = commands(synod);
    own.removeAll(commandsOfBoth());
    own.removeIf(name -> name.startsWith("synod|") || name.startsWith("sentinel|"));

    assertEquals(Set.of("sentinel", "synod"), own);
  }

  @Test
  void thePageNamesTheMissingCommands() throws IOException {
    Set<String> present = commands(synod);
    Set<String> missing = commandsOfBoth();
    missing.removeAll(present);
    // The subcommands of a missing command need no mention.
    missing.removeIf(name -> name.contains("|") && !present.contains(name.split("\\|", -1)[0]));

    assertEquals(missing, new KnownDifferences(Reference.REDIS).missing());
  }

  @Test
  void aRuleMayNameEachCommandOfBoth() throws IOException {
    List<String> refused = new ArrayList<>();
    for (String name : commandsOfBoth()) {
      if (synod.ask("acl", "setuser", "u", "+@all", "-" + name).isError()) {
        refused.add(name);
      }
    }

    assertEquals(List.of(), refused);
  }

  /**
   * Otherwise a rule such as {@code -@dangerous} would leave a user more than it does there. Valkey
   * decides for the commands that both servers have.
   */
  @ParameterizedTest
  @EnumSource
  void commandsAreInTheCategoriesOfTheRealServer(Reference reference) throws IOException {
    Peer real = peers.get(reference);
    Set<String> shared = commands(synod);
    shared.retainAll(commands(real));
    if (reference != Reference.VALKEY) {
      shared.removeAll(commands(peers.get(Reference.VALKEY)));
    }
    Set<String> wrong = new TreeSet<>();

    for (String category : names(real.ask("acl", "cat"))) {
      Set<String> expected = names(real.ask("acl", "cat", category));
      Set<String> actual = names(synod.ask("acl", "cat", category));
      shared.stream()
          .filter(name -> shared.stream().noneMatch(other -> other.startsWith(name + "|")))
          .filter(name -> expected.contains(name) != actual.contains(name))
          .forEach(name -> wrong.add(name + (actual.contains(name) ? " +@" : " -@") + category));
    }

    assertEquals(Set.of(), wrong);
  }

  private Set<String> commandsOfBoth() throws IOException {
    Set<String> all = new TreeSet<>();
    for (Peer peer : peers.values()) {
      all.addAll(commands(peer));
    }
    return all;
  }

  /** With subcommands as {@code client|list}. */
  private static Set<String> commands(Peer server) throws IOException {
    return names(server.ask("command", "list"));
  }

  private static Set<String> names(WireReply list) {
    return list.items().stream()
        .map(name -> name.text().toLowerCase(Locale.ROOT))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
