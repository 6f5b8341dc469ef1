package synod.tools.sim.bugs;

import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Puts a bug into this JVM for the time of a task.
 *
 * <p>It redefines the patched classes in place, so the JVM keeps the machine code of all others.
 * The JVM refuses that if the patch adds or removes a field, a method or a lambda. Such a bug gets
 * a {@link PatchedLoader}, whose classes take seconds to load and to warm up.
 */
final class Planter {
  private static final ClassLoader ORIGINAL = Planter.class.getClassLoader();

  private final PatchCompiler compiler = new PatchCompiler();
  private final Instrumentation jvm;

  Planter(Instrumentation jvm) {
    this.jvm = jvm;
  }

  /** The task gets the loader whose classes have the bug. */
  <T> T with(Bug bug, Function<ClassLoader, T> task) {
    Map<String, byte[]> patched = new TreeMap<>();
    Map<String, byte[]> originals = new TreeMap<>();
    compiler
        .compile(bug)
        .forEach((name, bytes) -> {
          Optional<byte[]> original = PatchedLoader.original(name);
          if (!Arrays.equals(bytes, original.orElse(null))) {
            patched.put(name, bytes);
            original.ifPresent(before -> originals.put(name, before));
          }
        });
    if (!redefine(patched)) {
      return task.apply(new PatchedLoader(patched));
    }
    try {
      return task.apply(ORIGINAL);
    } finally {
      redefine(originals);
    }
  }

  /** Changes all classes or none. Each is initialized first, so no static field keeps the bug. */
  private boolean redefine(Map<String, byte[]> classes) {
    try {
      List<ClassDefinition> definitions = new ArrayList<>();
      for (Map.Entry<String, byte[]> one : classes.entrySet()) {
        definitions.add(new ClassDefinition(Class.forName(one.getKey()), one.getValue()));
      }
      jvm.redefineClasses(definitions.toArray(ClassDefinition[]::new));
      return true;
    } catch (ClassNotFoundException
        | UnmodifiableClassException
        | UnsupportedOperationException refused) {
      return false;
    }
  }
}
