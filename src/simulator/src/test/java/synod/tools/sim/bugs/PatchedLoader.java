package synod.tools.sim.bugs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import synod.commands.usage.Usage.Kind;
import synod.fixtures.Sources;
import synod.tools.sim.Simulation;
import synod.tools.sim.swarm.Swarm;

/**
 * Loads all classes of {@code synod} again, some of them from patched sources. It compiles these in
 * memory, and writes no file.
 */
public final class PatchedLoader extends ClassLoader {
  private static final Map<String, byte[]> ORIGINALS = new ConcurrentHashMap<>();

  private final Map<String, byte[]> patched;

  PatchedLoader(List<Bug.Change> changes) {
    super("patched", PatchedLoader.class.getClassLoader());
    this.patched = compile(changes);
  }

  /** Runs seeds with these classes: see {@link Bug#run}. */
  @SuppressWarnings("unchecked")
  LongFunction<List<String>> seedRun(String run) {
    try {
      if (run.endsWith(".txt") || run.contains("#")) {
        Class<?> kind = run.contains("#") ? TestRun.class : ScriptedRun.class;
        return (LongFunction<List<String>>)
            loadClass(kind.getName()).getConstructor(String.class).newInstance(run);
      }
      return (LongFunction<List<String>>) loadClass(run).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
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
    byte[] bytes = patched.get(name);
    if (bytes == null) {
      bytes = ORIGINALS.computeIfAbsent(name, this::original);
    }
    if (bytes.length == 0) {
      throw new ClassNotFoundException(name);
    }
    return defineClass(name, bytes, 0, bytes.length);
  }

  private byte[] original(String name) {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      return in == null ? new byte[0] : in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ---------------------------------------------------------------- the compiler

  private static String read(String file) {
    try {
      return Files.readString(Sources.find(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, byte[]> compile(List<Bug.Change> changes) {
    Map<String, String> texts = new TreeMap<>();
    for (Bug.Change change : changes) {
      String text = texts.computeIfAbsent(change.file(), PatchedLoader::read);
      texts.put(change.file(), change.applyTo(text));
    }
    List<Source> sources =
        texts.entrySet().stream().map(text -> new Source(text.getKey(), text.getValue())).toList();
    return texts.isEmpty() ? Map.of() : compiled(sources);
  }

  /** The classes by their names. */
  private static Map<String, byte[]> compiled(List<Source> sources) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
    Written written = new Written(compiler.getStandardFileManager(problems, Locale.ROOT, null));
    String path = System.getProperty("java.class.path", "");
    List<String> options =
        List.of("-proc:none", "-nowarn", "-parameters", "--release", "17", "-classpath", path);
    boolean compiles = compiler.getTask(null, written, problems, options, null, sources).call();
    if (!compiles) {
      throw new IllegalStateException("does not compile: " + errors(problems));
    }
    return written.classes();
  }

  private static List<String> errors(DiagnosticCollector<JavaFileObject> problems) {
    return problems.getDiagnostics().stream()
        .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
        .map(Diagnostic::toString)
        .toList();
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String file, String text) {
      super(URI.create("string:///synod/" + file), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  /** Keeps the classes in memory. */
  private static final class Written extends ForwardingJavaFileManager<JavaFileManager> {
    private final Map<String, ByteArrayOutputStream> classes = new TreeMap<>();

    Written(JavaFileManager standard) {
      super(standard);
    }

    Map<String, byte[]> classes() {
      Map<String, byte[]> all = new TreeMap<>();
      classes.forEach((name, bytes) -> all.put(name, bytes.toByteArray()));
      return all;
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
      return new SimpleJavaFileObject(URI.create("mem:///" + className), kind) {
        @Override
        public OutputStream openOutputStream() {
          return classes.computeIfAbsent(className, name -> new ByteArrayOutputStream());
        }
      };
    }
  }

  /**
   * Runs a seed. Both this loader and that of the tests have this class, so only types of the JDK
   * may cross.
   */
  public static final class SeedRun implements LongFunction<List<String>> {
    @Override
    public List<String> apply(long seed) {
      return failure(Simulation.of(Swarm.draw(seed)));
    }
  }

  /** The name and the text of the failure, or nothing. */
  public static List<String> failure(Simulation.Result result) {
    return result
        .failure()
        .map(failure -> List.of(failure.name(), failure.message()))
        .orElse(List.of());
  }
}
