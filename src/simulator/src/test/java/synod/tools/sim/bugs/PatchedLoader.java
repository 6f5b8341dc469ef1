package synod.tools.sim.bugs;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/** Loads all classes of {@code synod} again, some of them patched. */
final class PatchedLoader extends ClassLoader {
  private final Map<String, byte[]> patched;

  PatchedLoader(Map<String, byte[]> patched) {
    super("patched", PatchedLoader.class.getClassLoader());
    this.patched = patched;
  }

  /** The class file on the class path. */
  static Optional<byte[]> original(String name) {
    String file = "/" + name.replace('.', '/') + ".class";
    try (InputStream in = PatchedLoader.class.getResourceAsStream(file)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("synod.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? define(name) : loaded;
    }
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    byte[] bytes =
        Optional.ofNullable(patched.get(name))
            .or(() -> original(name))
            .orElseThrow(() -> new ClassNotFoundException(name));
    return defineClass(name, bytes, 0, bytes.length);
  }
}
