package synod.benchmarks.links;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import synod.links.Store;

/**
 * The servers have etcd's defaults, except for a larger quota, and for pre-vote, without which a
 * server that returns causes an election. The clients of a host share one gRPC connection.
 */
final class EtcdServers extends Store {
  private static final int CLIENT_PORT = 2379;
  private static final int PEER_PORT = 2380;
  private static final int REPLY_TIMEOUT_SECONDS = 60;

  private final List<EventLoopGroup> threads = new ArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();

  EtcdServers(Path directory, int size) throws Exception {
    super(directory, size);
    for (int host : network().hosts()) {
      channels.add(network().at(host, () -> newChannel(host)));
    }
  }

  /** jetcd's own client may connect from a shared thread, which belongs to another host. */
  private ManagedChannel newChannel(int host) {
    EventLoopGroup thread = new NioEventLoopGroup(1);
    threads.add(thread);
    // The first task starts the thread, which so stays on this host.
    thread.execute(() -> {});
    return NettyChannelBuilder.forAddress(
            new InetSocketAddress(network().address(host), CLIENT_PORT))
        .usePlaintext()
        .channelType(NioSocketChannel.class)
        .eventLoopGroup(thread)
        .executor(thread)
        .offloadExecutor(thread)
        .build();
  }

  @Override
  protected ProcessBuilder server(int host) {
    String members =
        network().hosts().stream()
            .map(member -> member + "=" + url(member, PEER_PORT))
            .collect(Collectors.joining(","));
    return new ProcessBuilder(
        "etcd",
        "--name=" + host,
        "--listen-client-urls=" + url(host, CLIENT_PORT),
        "--advertise-client-urls=" + url(host, CLIENT_PORT),
        "--listen-peer-urls=" + url(host, PEER_PORT),
        "--initial-advertise-peer-urls=" + url(host, PEER_PORT),
        "--initial-cluster=" + members,
        "--quota-backend-bytes=" + (8L << 30),
        "--pre-vote=true",
        "--logger=zap",
        "--log-level=warn");
  }

  private String url(int host, int port) {
    return "http://" + network().address(host) + ":" + port;
  }

  @Override
  protected void checkReady(int host) throws Exception {
    if (status(host).getLeader() == 0) {
      throw new IOException("server " + host + " knows no leader");
    }
  }

  @Override
  protected void lead(int host) throws Exception {
    var request =
        MoveLeaderRequest.newBuilder().setTargetID(status(host).getHeader().getMemberId()).build();
    for (int server : network().hosts()) {
      if (leads(server)) {
        maintain(server, stub -> stub.moveLeader(request));
        return;
      }
    }
  }

  @Override
  public boolean leads(int host) throws Exception {
    StatusResponse status = status(host);
    return status.getLeader() == status.getHeader().getMemberId();
  }

  /** The revision counts the puts that the server has applied. */
  @Override
  public long applied(int host) throws Exception {
    return status(host).getHeader().getRevision();
  }

  private StatusResponse status(int host) throws Exception {
    return maintain(host, stub -> stub.status(StatusRequest.getDefaultInstance()));
  }

  private <T> T maintain(int host, Function<MaintenanceGrpc.MaintenanceBlockingStub, T> call)
      throws Exception {
    var stub = MaintenanceGrpc.newBlockingStub(channels.get(host - 1));
    return network()
        .at(host, () -> call.apply(stub.withDeadlineAfter(REPLY_TIMEOUT_SECONDS, SECONDS)));
  }

  @Override
  protected Client connect(int host) {
    return new EtcdClient(channels.get(host - 1));
  }

  private record EtcdClient(ManagedChannel channel) implements Client {
    private KVGrpc.KVBlockingStub keys() {
      return KVGrpc.newBlockingStub(channel).withDeadlineAfter(REPLY_TIMEOUT_SECONDS, SECONDS);
    }

    @Override
    public void put(String key, byte[] value) {
      var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
      keys().put(request.setValue(ByteString.copyFrom(value)).build());
    }

    @Override
    public byte[] get(String key) {
      RangeResponse found =
          keys().range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
      return found.getKvsCount() == 0 ? new byte[0] : found.getKvs(0).getValue().toByteArray();
    }

    @Override
    public void close() {}
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    super.close();
    threads.forEach(thread -> thread.shutdownGracefully().syncUninterruptibly());
  }
}
