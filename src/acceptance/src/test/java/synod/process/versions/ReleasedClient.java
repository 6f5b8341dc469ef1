package synod.process.versions;

import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** A {@link ClientTour} on the Java client of a release. It sees no class of this version. */
final class ReleasedClient implements Runnable, AutoCloseable {
  private final URLClassLoader loader;
  private final Object tour;

  ReleasedClient(Path checkout, String addresses, String prefix)
      throws IOException, ReflectiveOperationException {
    URL[] path = {
      checkout.resolve("target/synod-client.jar").toUri().toURL(),
      ClientTour.class.getProtectionDomain().getCodeSource().getLocation()
    };
    this.loader = new URLClassLoader(path, new WithoutSynod());
    this.tour =
        loader
            .loadClass(ClientTour.class.getName())
            .getConstructor(String.class, String.class)
            .newInstance(addresses, prefix);
  }

  @Override
  public void run() {
    ((Runnable) tour).run();
  }

  @Override
  public void close() throws IOException {
    try (loader) {
      ((Closeable) tour).close();
    }
  }

  /** Has the JDK and JUnit. */
  private static final class WithoutSynod extends ClassLoader {
    WithoutSynod() {
      super(ReleasedClient.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith("synod.")) {
        throw new ClassNotFoundException(name);
      }
      return super.loadClass(name, resolve);
    }
  }
}
