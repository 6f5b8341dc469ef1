package synod.server.differential;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import synod.server.differential.Generator.Step;
import synod.server.differential.Judge.Notification;
import synod.server.differential.Request.Sender;

/** Runs one sequence on both servers, and compares replies, notifications and the final state. */
final class Trial implements AutoCloseable {
  /** The families use no others. */
  private static final List<String> DATABASES = List.of("0", "1", "2");

  private static final String END = "__keyend";

  /** An argument that stands for the real server's reply to the request before. */
  private static final String LAST_REPLY = "@last";

  private static final List<String> PACKED = List.of("listpack", "intset");

  private final Servers servers;
  private final int protocol;
  private final Map<Sender, Pair> connections = new EnumMap<>(Sender.class);
  private final List<Request> transcript = new ArrayList<>();
  private WireReply last = WireReply.of('_', "");

  /** The real server's replies to {@code OBJECT ENCODING} in the present step. */
  private final List<String> encodings = new ArrayList<>();

  /** {@code resets} bring both servers to the same state. */
  record Servers(int real, int synod, List<List<String>> resets, Judge judge) {}

  /**
   * The first thing that differs.
   *
   * @param topic the same for failures that probably have one cause
   */
  record Difference(String topic, String description) {}

  /** The same connection to each server, with the requests of its open transaction. */
  private record Pair(Peer real, Peer synod, List<Request> queued) {}

  private static final class Found extends Exception {
    private static final long serialVersionUID = 1;
    private final String topic;

    Found(String topic, Object expected, Object actual) {
      super("real:  " + expected + "\nSynod: " + actual, null, false, false);
      this.topic = topic;
    }
  }

  private Trial(Servers servers, int protocol) {
    this.servers = servers;
    this.protocol = protocol;
  }

  static Optional<Difference> run(List<Step> steps, int protocol, Servers servers) {
    try (Trial trial = new Trial(servers, protocol)) {
      return trial.run(steps);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<Difference> run(List<Step> steps) throws IOException {
    for (List<String> reset : servers.resets()) {
      sendUnchecked(connection(Sender.OTHER), reset);
    }
    Pair listener = connect();
    try (Peer real = listener.real();
        Peer synod = listener.synod()) {
      sendUnchecked(listener, List.of("psubscribe", "__key*"));
      for (Step step : steps) {
        run(step);
      }
      sendUnchecked(connection(Sender.FRESH), List.of("publish", END, ""));
      compareNotifications(notifications(real), notifications(synod));
      compareState();
      return Optional.empty();
    } catch (Found found) {
      String sent =
          transcript.stream().map(request -> request + "\n").collect(Collectors.joining());
      return Optional.of(new Difference(found.topic, sent + found.getMessage()));
    }
  }

  private void run(Step step) throws IOException, Found {
    for (Request request : step.requests()) {
      compare(request);
    }
    close(Sender.FRESH);
    encodings.clear();
  }

  // ---------------------------------------------------------------- replies

  private WireReply compare(Request request) throws IOException, Found {
    Pair pair = connection(request.sender());
    List<String> arguments = request.arguments();
    arguments.replaceAll(argument -> argument.equals(LAST_REPLY) ? last.text() : argument);
    transcript.add(request);
    pair.real().send(arguments);
    pair.synod().send(arguments);
    WireReply expected = read(pair.real());
    WireReply actual = read(pair.synod());
    List<Request> queued = pair.queued();
    if (request.name().equals("exec")
        && expected.type() == '*'
        && actual.type() == '*'
        && actual.items().size() == queued.size()) {
      for (int i = 0; i < queued.size(); i++) {
        check(queued.get(i), expected.items().get(i), actual.items().get(i));
      }
    } else {
      check(request, expected, actual);
    }
    if (expected.equals(WireReply.of('+', "QUEUED"))) {
      queued.add(request);
    } else if (request.name().equals("multi") && !expected.isError()) {
      queued.clear();
    }
    last = expected;
    return expected;
  }

  private static WireReply read(Peer peer) {
    try {
      return peer.read();
    } catch (IOException e) {
      return WireReply.of('?', e.toString());
    }
  }

  private void check(Request request, WireReply expected, WireReply actual) throws Found {
    boolean isOrderCertain = !encodings.isEmpty() && PACKED.containsAll(encodings);
    if (expected.type() == '?'
        || !(servers.judge().accepts(request, expected, actual)
            || isUnpackedBySort(request, expected, actual))
        || (isOrderCertain && !servers.judge().acceptsOrder(request, expected, actual))) {
      WireReply error = expected.isError() ? expected : actual;
      String cause = error.isError() ? error.text().replaceAll("'.*'|\\d", "") : "";
      throw new Found(cause.isEmpty() ? request.name() : cause, expected, actual);
    }
    if (request.matches("object encoding") && expected.type() == '$') {
      encodings.add(expected.text());
    }
  }

  /** {@code SORT} makes a sorted set large in a real server. In Synod, a read changes nothing. */
  private boolean isUnpackedBySort(Request request, WireReply expected, WireReply actual) {
    return request.matches("object encoding")
        && expected.text().equals("skiplist")
        && actual.text().equals("listpack")
        && transcript.stream().anyMatch(sent -> sent.name().startsWith("sort"));
  }

  // ---------------------------------------------------------------- notifications and state

  private static List<Notification> notifications(Peer listener) throws IOException {
    List<Notification> all = new ArrayList<>();
    while (true) {
      List<WireReply> message = listener.read().items();
      if (message.get(2).text().equals(END)) {
        return all;
      }
      all.add(Notification.of(message.get(2).text(), message.get(3).text()));
    }
  }

  private void compareNotifications(List<Notification> expected, List<Notification> actual)
      throws Found {
    int same = 0;
    while (same < Math.min(expected.size(), actual.size())
        && servers.judge().accepts(expected.get(same), actual.get(same))) {
      same++;
    }
    if (same < Math.max(expected.size(), actual.size())) {
      throw new Found(
          same < expected.size() ? expected.get(same).event() : actual.get(same).event(),
          expected.subList(same, expected.size()),
          actual.subList(same, actual.size()));
    }
  }

  private void compareState() throws IOException, Found {
    int sequence = transcript.size();
    for (String database : DATABASES) {
      inspect("select", database);
      for (WireReply key : inspect("keys", "*").items()) {
        compareKey(key.text());
        transcript.subList(sequence, transcript.size()).clear();
      }
    }
  }

  private void compareKey(String key) throws IOException, Found {
    inspect("pttl", key);
    inspect("object", "encoding", key);
    switch (inspect("type", key).text()) {
      case "string" -> inspect("get", key);
      case "hash" -> inspect("hgetall", key);
      case "set" -> inspect("smembers", key);
      case "zset" -> inspect("zrange", key, "0", "-1", "withscores");
      case "list" -> inspect("lrange", key, "0", "-1");
      default -> inspect("xinfo", "stream", key, "full", "count", "0");
    }
    encodings.clear();
  }

  private WireReply inspect(String... command) throws IOException, Found {
    return compare(new Request(Sender.FRESH, List.of(command), ""));
  }

  // ---------------------------------------------------------------- connections

  private Pair connection(Sender sender) throws IOException {
    if (!connections.containsKey(sender)) {
      connections.put(sender, connect());
    }
    return connections.get(sender);
  }

  private Pair connect() throws IOException {
    Pair pair = new Pair(new Peer(servers.real()), new Peer(servers.synod()), new ArrayList<>());
    sendUnchecked(pair, List.of("hello", Integer.toString(protocol)));
    return pair;
  }

  private static void sendUnchecked(Pair pair, List<String> arguments) throws IOException {
    pair.real().send(arguments);
    pair.synod().send(arguments);
    pair.real().read();
    pair.synod().read();
  }

  private void close(Sender sender) throws IOException {
    Pair pair = connections.remove(sender);
    if (pair != null) {
      pair.real().close();
      pair.synod().close();
    }
  }

  @Override
  public void close() throws IOException {
    for (Sender sender : Sender.values()) {
      close(sender);
    }
  }
}
