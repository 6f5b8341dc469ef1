package synod.benchmarks.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.redis.Metered.Cost;
import synod.benchmarks.redis.RawClient.Requests;

/** The commands that libraries and dashboards send without being asked, one table for each use. */
record EverydayCalls(List<Metered> stores, Duration turn) {
  /** Below the default of {@code clients.max-connections}. */
  static final int CROWD = 4000;

  private static final int WRITES = 16;

  /** Requests that are sent together have "; " between them. */
  private static final List<String> CALLS =
      List.of(
          "PING",
          "HELLO 3",
          "AUTH default any",
          "SELECT 0",
          "CLIENT SETNAME worker",
          "CLIENT SETINFO lib-name library",
          "CLIENT ID",
          "CLIENT INFO",
          "CLIENT LIST",
          "CLIENT LIST TYPE pubsub",
          "CLIENT TRACKING OFF",
          "INFO",
          "INFO server",
          "INFO clients",
          "INFO memory",
          "INFO replication",
          "INFO keyspace",
          "INFO commandstats",
          "ROLE",
          "TIME",
          "COMMAND",
          "CONFIG GET maxmemory-policy",
          "CONFIG GET *",
          "SLOWLOG GET",
          "LATENCY LATEST",
          "DBSIZE",
          "SCAN 0 COUNT 100",
          "TYPE text",
          "MEMORY USAGE text",
          "LLEN queue",
          "XINFO GROUPS stream",
          "SCRIPT EXISTS e0e1f9fabfc9d4800c877a703b823ac0578ff8db",
          "SCRIPT LOAD return(1)",
          "PUBSUB NUMSUB channel",
          "SUBSCRIBE channel; UNSUBSCRIBE channel",
          "WATCH text; UNWATCH",
          "UNWATCH",
          "MULTI; GET text; EXEC",
          "WAIT 0 0");

  private static final Requests DATA =
      Requests.of("DEL stream", "SET text value", "XGROUP CREATE stream group $ MKSTREAM");

  /** Sends every call in every way, so that the replicas compile their code. */
  void warmUp(Duration length) throws Exception {
    Duration each = length.dividedBy(2L * CALLS.size() * stores.size());
    for (Metered store : stores) {
      RawClient client = store.connect();
      client.call(DATA);
      for (String call : CALLS) {
        store.measure(each, client, single(call));
        store.measure(each, client, betweenWrites(call));
      }
      store.disconnectAll();
    }
  }

  /** Each call waits for its reply, while so many other connections are idle. */
  void beside(int connections) throws Exception {
    for (Metered store : stores) {
      for (int i = 0; i < connections; i++) {
        store.connect();
      }
    }
    MarkdownTable table = Everyday.table("a call beside " + connections + " connections", stores);
    for (String call : CALLS) {
      row(table, call, single(call));
    }
  }

  void inPipelines() throws Exception {
    MarkdownTable table = Everyday.table(WRITES + " times INCR and a call", stores);
    for (String call : CALLS) {
      row(table, call, betweenWrites(call));
    }
  }

  private void row(MarkdownTable table, String title, Requests requests) throws Exception {
    List<Cost> costs = new ArrayList<>();
    for (Metered store : stores) {
      try (RawClient client = store.connect()) {
        store.measure(turn.dividedBy(2), client, requests);
        costs.add(store.measure(turn, client, requests));
      }
    }
    table.row("`" + title + "`", Everyday.cells(costs));
  }

  private static Requests single(String call) {
    return Requests.of(call.split("; ", -1));
  }

  private static Requests betweenWrites(String call) {
    List<String> pair = List.of(("INCR counter; " + call).split("; ", -1));
    return new Requests(IntStream.range(0, WRITES).boxed().flatMap(i -> pair.stream()).toList());
  }
}
