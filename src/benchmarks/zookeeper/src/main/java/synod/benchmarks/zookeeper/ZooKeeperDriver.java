package synod.benchmarks.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import synod.benchmarks.Store.Driver;

/**
 * A key is a znode below the root. A get is {@code sync} and {@code getData} in one session, which
 * is ZooKeeper's strongest read. Its leader answers the sync without asking a quorum.
 */
final class ZooKeeperDriver implements Driver {
  private static final int TIMEOUT_MS = 10_000;

  private final List<InetSocketAddress> servers;
  private final List<ZooKeeper> sessions = new ArrayList<>();

  /** {@code used}: the numbers of the servers that get sessions. */
  ZooKeeperDriver(List<InetSocketAddress> servers, List<Integer> used, int count)
      throws IOException {
    this.servers = servers;
    List<InetSocketAddress> targets = used.stream().map(servers::get).toList();
    String addresses =
        targets.stream()
            .map(server -> server.getHostString() + ":" + server.getPort())
            .collect(Collectors.joining(","));
    for (int i = 0; i < count; i++) {
      Rotation order = new Rotation(targets, i);
      sessions.add(
          new ZooKeeper(addresses, TIMEOUT_MS, event -> {}, false, order, new ZKClientConfig()));
    }
  }

  @Override
  public CompletableFuture<?> put(int client, byte[] key, byte[] value) {
    CompletableFuture<Integer> set = new CompletableFuture<>();
    session(client)
        .setData(path(key), value, -1, (code, path, x, stat) -> set.complete(code), null);
    return set.thenCompose(
        code -> code == Code.NONODE.intValue() ? create(client, key, value) : outcome(code));
  }

  private CompletableFuture<Boolean> create(int client, byte[] key, byte[] value) {
    CompletableFuture<Integer> created = new CompletableFuture<>();
    session(client)
        .create(
            path(key),
            value,
            Ids.OPEN_ACL_UNSAFE,
            CreateMode.PERSISTENT,
            (code, path, x, name) -> created.complete(code),
            null);
    return created.thenCompose(ZooKeeperDriver::outcome);
  }

  @Override
  public CompletableFuture<byte[]> get(int client, byte[] key) {
    CompletableFuture<Integer> synced = new CompletableFuture<>();
    CompletableFuture<byte[]> read = new CompletableFuture<>();
    // A session's requests are answered in order, so the second need not wait for the first.
    session(client).sync("/", (code, path, x) -> synced.complete(code), null);
    session(client)
        .getData(
            path(key),
            false,
            (code, path, x, data, stat) -> {
              if (code == Code.OK.intValue()) {
                read.complete(data);
              } else {
                read.completeExceptionally(KeeperException.create(Code.get(code)));
              }
            },
            null);
    return synced.thenCompose(ZooKeeperDriver::outcome).thenCompose(ok -> read);
  }

  private static CompletableFuture<Boolean> outcome(int code) {
    return code == Code.OK.intValue()
        ? CompletableFuture.completedFuture(true)
        : CompletableFuture.failedFuture(KeeperException.create(Code.get(code)));
  }

  private ZooKeeper session(int client) {
    return sessions.get(client % sessions.size());
  }

  private static String path(byte[] key) {
    return "/" + new String(key, US_ASCII);
  }

  @Override
  public int leader() throws IOException {
    for (int server = 0; server < servers.size(); server++) {
      try (Socket socket = new Socket()) {
        socket.connect(servers.get(server), TIMEOUT_MS);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.getOutputStream().write("srvr".getBytes(US_ASCII));
        if (new String(socket.getInputStream().readAllBytes(), US_ASCII).contains("Mode: leader")) {
          return server;
        }
      }
    }
    throw new IOException("no server leads");
  }

  @Override
  public void close() throws InterruptedException {
    for (ZooKeeper session : sessions) {
      session.close();
    }
  }
}
