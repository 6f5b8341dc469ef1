package synod.benchmarks.redis;

import io.lettuce.core.resource.ClientResources;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import synod.benchmarks.Checkout;
import synod.benchmarks.Cluster;
import synod.benchmarks.Placement;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Workspace;

/** Five replicas with the default settings, started by {@code run-cluster.sh} as users do. */
public sealed class SynodStore implements Store, Servers {
  private static final int CONNECTIONS = Cluster.SIZE;

  private final Checkout checkout;
  private final Placement network;
  private final Layout layout;
  private final Path directory;
  private final List<Integer> ports;
  private final Cluster cluster;
  private final @Nullable TrustManagerFactory authority;

  /** With TLS between the replicas, and to the clients. */
  public static final class WithTls extends SynodStore {
    public WithTls(Workspace workspace, Checkout checkout) throws Exception {
      super(workspace, checkout, new Layout(Placement.LOOPBACK, true, Cluster.SIZE, Cluster.HEAP));
    }
  }

  /** Its clients send simultaneous requests in one system call, as those of SOFAJRaft do. */
  public static final class WithFlushConsolidation extends SynodStore {
    public WithFlushConsolidation(Workspace workspace, Checkout checkout) throws Exception {
      super(workspace, checkout);
    }

    @Override
    ClientResources clientResources() {
      return LettuceDriver.withFlushConsolidation();
    }
  }

  /** {@code SYNOD_JAVA_OPTS} in the environment replaces the options. */
  record Layout(Placement network, boolean tls, int replicas, String javaOptions) {
    static Layout five(Placement network) {
      return new Layout(network, false, Cluster.SIZE, Cluster.HEAP);
    }
  }

  public SynodStore(Workspace workspace) throws Exception {
    this(workspace, workspace.own());
  }

  public SynodStore(Workspace workspace, Checkout checkout) throws Exception {
    this(workspace, checkout, Layout.five(Placement.LOOPBACK));
  }

  SynodStore(Workspace workspace, Checkout checkout, Layout layout) throws Exception {
    this.checkout = checkout;
    this.network = layout.network();
    this.layout = layout;
    this.ports = workspace.newPorts(layout.replicas());
    this.directory = workspace.newDirectory("synod");
    List<String> settings = new ArrayList<>(members(workspace));
    settings.add("insecure = " + !network.equals(Placement.LOOPBACK));
    Path file = Files.write(directory.resolve("synod.conf"), settings);
    if (layout.tls()) {
      Path certificates = directory.resolve("certificates");
      Workspace.output(launcher(file, "certificates", certificates.toString()));
      settings.add("tls.certificates = certificates");
      Files.write(file, settings);
      authority = trust(certificates.resolve("ca.pem"));
    } else {
      authority = null;
    }
    List<ProcessBuilder> replicas =
        IntStream.rangeClosed(1, layout.replicas())
            .mapToObj(id -> launcher(file, "replica", Integer.toString(id)))
            .toList();
    cluster = new Cluster(directory, replicas, network);
  }

  private List<String> members(Workspace workspace) throws IOException {
    List<String> lines = new ArrayList<>(List.of("replicas = ["));
    for (int server = 0; server < layout.replicas(); server++) {
      List<Integer> own = workspace.newPorts(2);
      lines.add(
          String.format(
              Locale.ROOT,
              "{ id = %d, host = %s, artery-port = %d, link-port = %d, client-port = %d }",
              server + 1,
              network.host(server),
              own.get(0),
              own.get(1),
              ports.get(server)));
    }
    lines.add("]");
    return lines;
  }

  private ProcessBuilder launcher(Path settings, String... command) {
    ProcessBuilder launcher =
        new ProcessBuilder(checkout.home().resolve("run-cluster.sh").toString());
    launcher.command().addAll(List.of(command));
    Map<String, String> environment = launcher.environment();
    environment.put("SYNOD_CONF", settings.toString());
    environment.put("SYNOD_RUN", settings.resolveSibling("run").toString());
    environment.remove("SYNOD_DATA");
    environment.putIfAbsent("SYNOD_JAVA_OPTS", layout.javaOptions());
    return launcher;
  }

  private static TrustManagerFactory trust(Path pem) throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream in = Files.newInputStream(pem)) {
      trusted.setCertificateEntry(
          "authority", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    return factory;
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  /** Issues new certificates, and waits until each replica shows its new one to clients. */
  void renewCertificates() throws Exception {
    List<Certificate> old = new ArrayList<>();
    for (int server = 0; server < layout.replicas(); server++) {
      old.add(certificateOf(server));
    }
    Workspace.output(
        launcher(
            directory.resolve("synod.conf"),
            "certificates",
            directory.resolve("certificates").toString()));
    cluster.await(() -> {
      for (int server = 0; server < layout.replicas(); server++) {
        if (old.contains(certificateOf(server))) {
          throw new IOException("replica " + (server + 1) + " keeps its old certificate");
        }
      }
      return true;
    });
  }

  private Certificate certificateOf(int server) throws IOException, GeneralSecurityException {
    try (var socket = (SSLSocket) sockets().createSocket(network.host(server), port(server))) {
      return socket.getSession().getPeerCertificates()[0];
    }
  }

  String title() {
    return checkout.title("Synod");
  }

  /** The working directory of the replicas. Their data and logs are in {@code run} below it. */
  Path directory() {
    return directory;
  }

  @Override
  public int port(int server) {
    return ports.get(server);
  }

  @Override
  public BlockingClient open(int server) throws Exception {
    SocketFactory sockets = sockets();
    return network.at(
        server, () -> new BlockingClient(network.host(server), port(server), sockets));
  }

  private SocketFactory sockets() throws GeneralSecurityException {
    if (authority == null) {
      return SocketFactory.getDefault();
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, authority.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  @Override
  public int leader() throws Exception {
    return leaderKnownTo(0);
  }

  int leaderKnownTo(int server) throws Exception {
    return cluster.await(() -> Integer.parseInt(call(server, "SYNOD", "LEADER"))) - 1;
  }

  @Override
  public void start() throws Exception {
    cluster.start();
    for (int server = 0; server < layout.replicas(); server++) {
      awaitVoter(server);
    }
  }

  void awaitVoter(int server) throws Exception {
    cluster.await(() -> call(server, "SYNOD", "READY", "VOTER"));
  }

  @Override
  public Driver connect(int clients, List<Integer> servers) {
    List<Integer> connected =
        IntStream.range(0, Math.min(clients, CONNECTIONS))
            .mapToObj(connection -> servers.get(connection % servers.size()))
            .toList();
    return new LettuceDriver(this, connected, authority, clientResources());
  }

  ClientResources clientResources() {
    return ClientResources.create();
  }
}
