package synod.benchmarks.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import synod.benchmarks.Benchmark;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;

/** The memory for one key or element of each family of {@code bytes.txt}, beside Valkey. */
final class ElementBytes implements Benchmark {
  /** Bytes by {@code used_memory}, and in the live heap. Valkey has only the first figure. */
  private record Memory(double counted, double live) {}

  private record Data(Family family, int size) {}

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Data> selected = selected(options);
    List<SingleServer> servers = SingleServer.startAll(workspace, options);
    List<SingleServer> replicas = servers.subList(1, servers.size());
    List<String> columns = new ArrayList<>(List.of("count", "Valkey"));
    for (SingleServer replica : replicas) {
      columns.addAll(List.of(replica.title() + ", counted", "ratio", "live heap", "ratio"));
    }
    MarkdownTable table = MarkdownTable.print("bytes for each", columns);
    for (Data data : selected) {
      double valkey = ofOne(servers.get(0), data).counted();
      List<Object> cells = new ArrayList<>(List.of(data.size(), valkey));
      for (SingleServer replica : replicas) {
        Memory one = ofOne(replica, data);
        cells.addAll(
            List.of(one.counted(), one.counted() / valkey, one.live(), one.live() / valkey));
      }
      table.row(data.family().name(), cells);
    }
  }

  private static List<Data> selected(Options options) throws Exception {
    Predicate<String> selection = Family.selection(options);
    List<Data> selected = new ArrayList<>();
    for (Family family : Family.read("bytes.txt")) {
      if (selection.test(family.name())) {
        options
            .sizes(family.sizes())
            .forEach(size -> selected.add(new Data(family, options.scaled(size))));
      }
    }
    if (selected.isEmpty()) {
      throw new Options.Invalid("no row of bytes.txt matches the pattern");
    }
    return selected;
  }

  private static Memory ofOne(SingleServer server, Data data) throws Exception {
    server.clear();
    Memory empty = used(server);
    server.fill(data.family(), data.size());
    Memory full = used(server);
    return new Memory(
        (full.counted() - empty.counted()) / data.size(),
        (full.live() - empty.live()) / data.size());
  }

  private static Memory used(SingleServer server) throws Exception {
    server.settle();
    return new Memory((double) server.usedMemory(), server.isSynod() ? server.liveHeap() : 0);
  }
}
