package synod.tools.console;

import java.util.List;
import java.util.stream.Stream;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.store.StoreTable;
import synod.tools.console.store.Words;

/** Finds the words for the Tab key in the declarations of the commands and in the store's table. */
final class Completion {
  private final ClusterClient client;
  private final CommandTable table;
  private final StoreTable store;

  Completion(ClusterClient client, CommandTable table, StoreTable store) {
    this.client = client;
    this.table = table;
    this.store = store;
  }

  /** The words that may follow these. */
  List<String> after(List<String> words) {
    Words line = new Words(words);
    if (words.isEmpty()) {
      return Stream.concat(table.names().stream(), store.next(words).stream()).distinct().toList();
    }
    if (line.is("help")) {
      Stream<String> topics = words.size() == 1 ? Help.topics().stream() : Stream.empty();
      return Stream.concat(topics, after(line.arguments()).stream()).toList();
    }
    if (line.is(CommandTable.REDIS)) {
      return store.next(line.arguments());
    }
    List<String> ofRedis =
        RedisForm.of(line).map(form -> form.next(line.arguments())).orElse(List.of());
    return table
        .find(line.name())
        .map(own -> Stream.concat(own.next(line.arguments()).stream(), ofRedis.stream()))
        .map(next -> next.flatMap(this::expand).distinct().toList())
        .orElseGet(() -> store.next(words));
  }

  private Stream<String> expand(String word) {
    return switch (word) {
      case "REPLICA" ->
          Stream.concat(
              client.lastKnown().stream().map(replica -> String.valueOf(replica.id())),
              Stream.of(ClusterClient.LEADER));
      case "COMMAND" -> store.next(List.of()).stream();
      default -> Character.isUpperCase(word.charAt(0)) ? Stream.empty() : Stream.of(word);
    };
  }
}
