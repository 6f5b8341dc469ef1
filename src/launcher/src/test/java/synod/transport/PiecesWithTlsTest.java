package synod.transport;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import synod.tls.PemFiles;
import synod.tools.certificates.Certificates;

/** The same with TLS, whose records cut the frames at other places. */
@Tag("full")
class PiecesWithTlsTest extends PiecesTest {
  private static Path directory;

  private final List<Tls> opened = new ArrayList<>();

  @BeforeAll
  static void issueCertificates(@TempDir Path fresh) {
    directory = Certificates.in(fresh, 2);
  }

  @AfterEach
  void closeTls() {
    opened.forEach(Tls::close);
  }

  @Override
  Optional<Tls> tlsOf(int replica) {
    Tls tls = Tls.forReplicas(PemFiles.ofReplica(directory, replica), "127.0.0.1", () -> true);
    opened.add(tls);
    return Optional.of(tls);
  }

  @Override
  SocketFactory socketsOfTwo() {
    return PemFiles.ofReplica(directory, 2).load().getSocketFactory();
  }

  @Override
  ServerSocketFactory listenersOfTwo() {
    return PemFiles.ofReplica(directory, 2).load().getServerSocketFactory();
  }
}
