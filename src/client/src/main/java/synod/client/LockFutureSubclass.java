package synod.client;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Defines a subclass of {@link LockFuture} that overrides {@code state()} of Java 19:
 *
 * <pre>
 *   public State state() {
 *     return isDone() &amp;&amp; !isCompletedExceptionally() ? State.SUCCESS : super.state();
 *   }
 * </pre>
 *
 * <p>The inherited method reads the result directly, so a program that polls it would never see a
 * granted lock. A compiler for Java 17 cannot name the return type, and the client uses no library.
 * So this class writes the class file itself (The Java Virtual Machine Specification, chapter 4).
 */
final class LockFutureSubclass {
  private static final String STATE = "java/util/concurrent/Future$State";

  /** The last version whose branches need no stack map. */
  private static final int JAVA_5 = 49;

  // The tags of the constant pool (section 4.4).
  private static final int UTF8 = 1;
  private static final int CLASS = 7;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int NAME_AND_TYPE = 12;

  private final ByteArrayOutputStream poolBytes = new ByteArrayOutputStream();
  private final DataOutputStream pool = new DataOutputStream(poolBytes);
  private int constants;

  private LockFutureSubclass() {}

  /**
   * Returns the constructor of the subclass, which has the four parameters of {@code inherited}.
   * Empty before Java 19, and in a JVM that cannot define classes, such as a native image.
   */
  static Optional<Constructor<?>> define(Class<?>... inherited) {
    if (Runtime.version().feature() < 19) {
      return Optional.empty();
    }
    try {
      String type = MethodType.methodType(void.class, inherited).toMethodDescriptorString();
      byte[] file = new LockFutureSubclass().classFile(type);
      return Optional.of(MethodHandles.lookup().defineClass(file).getConstructor(inherited));
    } catch (IOException | ReflectiveOperationException | RuntimeException | Error unsupported) {
      return Optional.empty();
    }
  }

  private byte[] classFile(String constructor) throws IOException {
    String parentName = LockFuture.class.getName().replace('.', '/');
    int self = constant(CLASS, text(parentName + "WithState"));
    int parent = constant(CLASS, text(parentName));
    String state = "()L" + STATE + ";";

    ByteArrayOutputStream methods = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(methods);
    writeMethod(
        out,
        "<init>",
        constructor,
        "2a2b2c2d1904" // aload 0 to 4
            + ("b7" + member(METHOD, parent, "<init>", constructor)) // invokespecial
            + "b1"); // return
    int states = constant(CLASS, text(STATE));
    writeMethod(
        out,
        "state",
        state,
        ("2ab6" + member(METHOD, parent, "isDone", "()Z")) // aload_0, invokevirtual
            + "99000e" // ifeq, to the last aload_0
            + ("2ab6" + member(METHOD, parent, "isCompletedExceptionally", "()Z"))
            + "9a0007" // ifne, to the last aload_0
            + ("b2" + member(FIELD, states, "SUCCESS", "L" + STATE + ";")) // getstatic
            + "b0" // areturn
            + ("2ab7" + member(METHOD, parent, "state", state)) // aload_0, invokespecial
            + "b0");

    ByteArrayOutputStream file = new ByteArrayOutputStream();
    out = new DataOutputStream(file);
    out.writeInt(0xCAFEBABE);
    writeShorts(out, 0, JAVA_5, constants + 1);
    poolBytes.writeTo(out);
    writeShorts(out, Modifier.FINAL, self, parent, /* interfaces */ 0, /* fields */ 0, 2);
    methods.writeTo(out);
    writeShorts(out, /* attributes */ 0);
    return file.toByteArray();
  }

  /** Writes a public method with its attribute {@code Code} (sections 4.6 and 4.7.3). */
  private void writeMethod(DataOutputStream out, String name, String type, String hexCode)
      throws IOException {
    byte[] code = HexFormat.of().parseHex(hexCode);
    writeShorts(out, Modifier.PUBLIC, text(name), text(type), /* attributes */ 1, text("Code"));
    out.writeInt(12 + code.length);
    writeShorts(out, /* stack */ 5, /* locals */ 5);
    out.writeInt(code.length);
    out.write(code);
    writeShorts(out, /* handlers */ 0, /* attributes */ 0);
  }

  /** Returns the index of a field or method as the operand of an instruction. */
  private String member(int tag, int owner, String name, String type) throws IOException {
    int index = constant(tag, owner, constant(NAME_AND_TYPE, text(name), text(type)));
    return HexFormat.of().toHexDigits((short) index);
  }

  private int text(String text) throws IOException {
    pool.writeByte(UTF8);
    pool.writeUTF(text);
    return ++constants;
  }

  private int constant(int tag, int... indexes) throws IOException {
    pool.writeByte(tag);
    writeShorts(pool, indexes);
    return ++constants;
  }

  private static void writeShorts(DataOutputStream out, int... values) throws IOException {
    for (int value : values) {
      out.writeShort(value);
    }
  }
}
