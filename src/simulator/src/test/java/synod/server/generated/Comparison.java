package synod.server.generated;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import synod.fixtures.RedisServer;
import synod.server.RawClient;

/** Plays random conversations with Synod and with a real Valkey, and compares the transcripts. */
public final class Comparison {
  private final Player synod;
  private final Player valkey;

  private record Difference(Conversation conversation, Transcript expected, Transcript actual) {}

  private Comparison(Player synod, Player valkey) {
    this.synod = synod;
    this.valkey = valkey;
  }

  /** It takes the properties of {@link GeneratorFixture}. {@code directory} is for Valkey. */
  public static void run(
      Link.Store store, Path directory, int usualRounds, Function<Random, Conversation> generator)
      throws IOException, InterruptedException {
    // A wait of one ms ends at Valkey's next tick.
    try (RedisServer server =
        RedisServer.start("valkey-server", directory, List.of("--hz", "500"))) {
      Player synod = new Player(store);
      Player valkey = new Player(place -> connect(server.port()));
      Comparison comparison = new Comparison(synod, valkey);
      Random random = new Random(GeneratorFixture.SEED);
      GeneratorFixture.repeat(usualRounds, () -> comparison.compare(generator.apply(random)));
      synod.close();
      valkey.close();
    }
  }

  private static Link connect(int port) throws IOException {
    RawClient client = new RawClient(port);
    return Link.of(client, client.socket);
  }

  /** Reports a difference without the turns and steps that it does not need. */
  private void compare(Conversation whole) {
    Optional<Difference> shortest = difference(whole);
    for (Optional<Difference> next = shortest; next.isPresent(); next = shorter(next.get())) {
      shortest = next;
    }
    if (shortest.isPresent()) {
      Difference found = shortest.get();
      throw new AssertionError(
          "%n%s%nValkey: %s%nSynod:  %s"
              .formatted(found.conversation(), found.expected(), found.actual()));
    }
  }

  private Optional<Difference> shorter(Difference found) {
    return found.conversation().shorter().flatMap(each -> difference(each).stream()).findFirst();
  }

  private Optional<Difference> difference(Conversation conversation) {
    try {
      List<Transcript> expected = valkey.play(conversation);
      List<Transcript> actual = synod.play(conversation);
      return IntStream.range(0, expected.size())
          .mapToObj(each -> new Difference(conversation, expected.get(each), actual.get(each)))
          .filter(pair -> !pair.actual().agreesWith(pair.expected()))
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(conversation.toString(), e);
    }
  }
}
