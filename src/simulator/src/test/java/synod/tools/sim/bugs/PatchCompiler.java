package synod.tools.sim.bugs;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles the patched sources of a bug in memory, against the class path of this process. */
final class PatchCompiler {
  /** As in the build, so that a class that the patch leaves alone has the same bytes. */
  private static final List<String> OPTIONS =
      List.of("-g -parameters -XDstringConcat=inline -proc:none".split(" "));

  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();

  /** All bugs share it, so that each jar is opened once. */
  private final JavaFileManager files = compiler.getStandardFileManager(null, Locale.ROOT, null);

  /** The classes by their names. */
  Map<String, byte[]> compile(Bug bug) {
    List<Source> sources =
        bug.patchedSources().entrySet().stream()
            .map(text -> new Source(text.getKey(), text.getValue()))
            .toList();
    DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
    Written written = new Written(files);
    if (!compiler.getTask(null, written, problems, OPTIONS, null, sources).call()) {
      throw new IllegalStateException("does not compile: " + problems.getDiagnostics());
    }
    return written.classes();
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
}
