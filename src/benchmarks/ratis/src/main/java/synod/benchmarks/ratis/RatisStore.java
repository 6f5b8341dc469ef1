package synod.benchmarks.ratis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import synod.benchmarks.Cluster;
import synod.benchmarks.Placement;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Workspace;

/** Five processes of {@link MapServer}, and Ratis's asynchronous client. */
public final class RatisStore implements Store {
  private static final int CONNECTIONS = 16;
  private static final TimeDuration RETRY = TimeDuration.valueOf(20, TimeUnit.MILLISECONDS);

  private final RaftGroup group;
  private final Cluster cluster;

  public RatisStore(Workspace workspace) throws IOException {
    String ports =
        workspace.newPorts(Cluster.SIZE).stream()
            .map(Object::toString)
            .collect(Collectors.joining(","));
    group = MapServer.group(ports);
    List<ProcessBuilder> servers = new ArrayList<>();
    for (int id = 0; id < Cluster.SIZE; id++) {
      servers.add(workspace.java("ratis", MapServer.class, Integer.toString(id), ports));
    }
    cluster = new Cluster(workspace.newDirectory("ratis"), servers, Placement.LOOPBACK);
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public boolean alwaysUsesLeader() {
    return true;
  }

  @Override
  public Driver connect(int clients, List<Integer> servers) {
    return new RatisDriver(
        group, Stream.generate(this::newClient).limit(Math.min(clients, CONNECTIONS)).toList());
  }

  private RaftClient newClient() {
    return RaftClient.newBuilder()
        .setProperties(new RaftProperties())
        .setRaftGroup(group)
        .setRetryPolicy(RetryPolicies.retryForeverWithSleep(RETRY))
        .build();
  }

  private record RatisDriver(RaftGroup group, List<RaftClient> connections) implements Driver {
    private RaftClient connection(int client) {
      return connections.get(client % connections.size());
    }

    @Override
    public CompletableFuture<?> put(int client, byte[] key, byte[] value) {
      Message entry = Message.valueOf(ByteString.copyFrom(key).concat(ByteString.copyFrom(value)));
      return connection(client).async().send(entry).thenApply(RatisDriver::content);
    }

    @Override
    public CompletableFuture<byte[]> get(int client, byte[] key) {
      Message query = Message.valueOf(ByteString.copyFrom(key));
      return connection(client).async().sendReadOnly(query).thenApply(RatisDriver::content);
    }

    private static byte[] content(RaftClientReply reply) {
      if (!reply.isSuccess()) {
        throw new IllegalStateException(reply.getException());
      }
      return reply.getMessage().getContent().toByteArray();
    }

    @Override
    public int leader() throws IOException {
      for (RaftPeer peer : group.getPeers()) {
        var info = connection(0).getGroupManagementApi(peer.getId()).info(group.getGroupId());
        if (info.getRoleInfoProto().hasLeaderInfo()) {
          return Integer.parseInt(peer.getId().toString());
        }
      }
      throw new IOException("no server leads");
    }

    @Override
    public void close() throws IOException {
      for (RaftClient connection : connections) {
        connection.close();
      }
    }
  }
}
