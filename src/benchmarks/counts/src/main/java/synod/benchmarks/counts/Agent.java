package synod.benchmarks.counts;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Makes the methods of all loaded classes report their start and end to the {@link Probe}. */
public final class Agent implements ClassFileTransformer {
  private static final String PROBE = "synod/benchmarks/counts/Probe";

  /** Its method {@code run} executes every step of a simulated replica. */
  private static final String SCHEDULER = "synod/tools/sim/world/Scheduler";

  private static final String REPLICA = "Lsynod/tools/sim/world/SimulatedReplica;";

  /**
   * The tools of the measurement, and the linkage of lambdas, which differs between JDKs. The last
   * ones cannot be linked without optional libraries.
   */
  private static final List<String> SKIPPED =
      List.of(
          "synod.benchmarks.",
          "org.objectweb.",
          "sun.instrument.",
          "sun.management.",
          "com.sun.management.",
          "java.lang.invoke.",
          "ch.qos.logback.classic.net.",
          "ch.qos.logback.core.net.",
          "io.netty.util.internal.logging.");

  private static @Nullable Instrumentation jvm;

  private final List<String> methods = new ArrayList<>();

  private Agent() {}

  public static void premain(String options, Instrumentation instrumentation) throws IOException {
    jvm = instrumentation;
    Path jar = Files.createTempFile("probe", ".jar");
    jar.toFile().deleteOnExit();
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String name : List.of(PROBE + ".class", PROBE + "$Node.class")) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(name)) {
          out.putNextEntry(new JarEntry(name));
          in.transferTo(out);
        }
      }
    }
    instrumentation.appendToBootstrapClassLoaderSearch(new JarFile(jar.toFile()));
  }

  /** Returns the names of the methods, by their number. Later classes are not instrumented. */
  static List<String> instrument() throws UnmodifiableClassException {
    Instrumentation instrumentation = Objects.requireNonNull(jvm, "-javaagent is missing");
    Agent agent = new Agent();
    Probe.record(() -> {}, () -> 0); // loading it later would call it
    instrumentation.addTransformer(agent, true);
    instrumentation.retransformClasses(
        Arrays.stream(instrumentation.getAllLoadedClasses())
            .filter(instrumentation::isModifiableClass)
            .filter(type -> SKIPPED.stream().noneMatch(type.getName()::startsWith))
            .toArray(Class<?>[]::new));
    instrumentation.removeTransformer(agent);
    return agent.methods;
  }

  @Override
  public byte @Nullable [] transform(
      ClassLoader loader, String type, Class<?> loaded, ProtectionDomain domain, byte[] code) {
    if (loaded == null) {
      return null;
    }
    ClassReader reader = new ClassReader(code);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            methods.add(type.replace('/', '.') + "." + name);
            return new Reporting(
                super.visitMethod(access, name, descriptor, signature, thrown),
                methods.size() - 1,
                type.equals(SCHEDULER) && name.equals("run"));
          }
        },
        0);
    return writer.toByteArray();
  }

  private static final class Reporting extends MethodVisitor {
    private final int method;
    private final boolean isStep;

    /** The compiler may replace such a method, and its reports with it. */
    private boolean isIntrinsic;

    Reporting(MethodVisitor next, int method, boolean isStep) {
      super(Opcodes.ASM9, next);
      this.method = method;
      this.isStep = isStep;
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
      isIntrinsic |= descriptor.endsWith("/IntrinsicCandidate;");
      return super.visitAnnotation(descriptor, visible);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if (isStep) {
        super.visitVarInsn(Opcodes.ALOAD, 0);
        super.visitFieldInsn(Opcodes.GETFIELD, SCHEDULER, "replica", REPLICA);
        report("enterStep", "(Ljava/lang/Object;I)V");
      } else {
        report("enter", "(I)V");
      }
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
        report("exit", "(I)V");
      }
      super.visitInsn(opcode);
    }

    private void report(String name, String descriptor) {
      if (!isIntrinsic) {
        super.visitLdcInsn(method);
        super.visitMethodInsn(Opcodes.INVOKESTATIC, PROBE, name, descriptor, false);
      }
    }
  }
}
