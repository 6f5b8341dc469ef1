package shop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.Channel;
import io.netty.util.Version;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.asm.ClassReader;
import org.springframework.asm.Type;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Resolves Synod's references to the libraries that Spring Boot pins. The JVM resolves a reference
 * at its first use, so a start does not show that TLS or the handling of an error would work.
 */
class LinkageTest {
  private static final List<String> PINNED =
      List.of("io/netty/", "com/fasterxml/", "org/slf4j/", "org/junit/");
  private static final String NETTY = Channel.class.getPackage().getImplementationVersion();

  /** Tags in the constant pool: The Java Virtual Machine Specification, 4.4. */
  private static final int CLASS = 7;

  private static final Set<Integer> FIELDS_AND_METHODS = Set.of(9, 10, 11);

  private final List<String> missing = new ArrayList<>();

  /** Spring Boot cannot pin an artifact that its version of Netty lacks. */
  @Test
  void allOfNettyHasOneVersion() {
    assertEquals(
        Set.of(NETTY),
        Version.identify().values().stream()
            .map(Version::artifactVersion)
            .collect(Collectors.toSet()));
  }

  @Test
  void eachReferenceToAPinnedLibraryResolves() throws IOException {
    List<String> checked = new ArrayList<>();
    for (Resource file :
        new PathMatchingResourcePatternResolver().getResources("classpath*:synod/**/*.class")) {
      byte[] bytes = file.getContentAsByteArray();
      ClassReader type = new ClassReader(bytes);
      if (PINNED.stream().anyMatch(new String(bytes, ISO_8859_1)::contains)
          && isLoadedByAnApplication(type.getClassName())) {
        check(type);
        checked.add(type.getClassName());
      }
    }

    assertTrue(checked.containsAll(List.of("synod/transport/Tls", "synod/testing/SynodExtension")));
    assertEquals(List.of(), missing);
  }

  private static boolean isLoadedByAnApplication(String name) {
    boolean needsNetty42 = name.matches("synod/transport/(EpollHandler.*|.*[$]Netty42)");
    return !name.startsWith("synod/logging/") && !(needsNetty42 && NETTY.startsWith("4.1."));
  }

  private void check(ClassReader type) {
    try {
      // This also runs the verifier, which may load classes of a branch that is never taken.
      Class<?> loaded = load(type.getClassName());
      Stream.of(loaded.getMethods())
          .filter(method -> Modifier.isAbstract(method.getModifiers() & ~loaded.getModifiers()))
          .forEach(method -> missing.add(type.getClassName() + " must implement " + method));
      for (int item = 1; item < type.getItemCount(); item++) {
        // The item after a long or a double is unused.
        if (type.getItem(item) > 0) {
          resolve(type, type.getItem(item));
        }
      }
    } catch (ClassNotFoundException | LinkageError e) {
      missing.add(type.getClassName() + ": " + e);
    }
  }

  private void resolve(ClassReader type, int offset) throws ClassNotFoundException {
    char[] buffer = new char[type.getMaxStringLength()];
    int tag = type.readByte(offset - 1);
    if (tag == CLASS && isPinned(type.readUTF8(offset, buffer))) {
      load(type.readUTF8(offset, buffer));
    } else if (FIELDS_AND_METHODS.contains(tag)) {
      String owner = type.readClass(offset, buffer);
      int nameAndType = type.getItem(type.readUnsignedShort(offset + 2));
      String member = type.readUTF8(nameAndType, buffer) + type.readUTF8(nameAndType + 2, buffer);
      boolean mayBeInherited = owner.equals(type.getClassName()) && isPinned(type.getSuperName());
      if ((isPinned(owner) || mayBeInherited) && !has(load(owner), member)) {
        missing.add(type.getClassName() + " needs " + owner + "." + member);
      }
    }
  }

  private static boolean isPinned(String name) {
    return PINNED.stream().anyMatch(name::startsWith);
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name.replace('/', '.'), false, LinkageTest.class.getClassLoader());
  }

  /** {@code member} is a name and its descriptor. */
  private static boolean has(Class<?> owner, String member) {
    if (member.startsWith("<init>")) {
      return Stream.of(owner.getDeclaredConstructors())
          .anyMatch(each -> member.equals("<init>" + Type.getConstructorDescriptor(each)));
    }
    return Stream.of(owner.getDeclaredMethods())
            .anyMatch(each -> member.equals(each.getName() + Type.getMethodDescriptor(each)))
        || Stream.of(owner.getDeclaredFields())
            .anyMatch(each -> member.equals(each.getName() + Type.getDescriptor(each.getType())))
        || (owner.isInterface() && has(Object.class, member)) // JVMS 5.4.3.4
        || Stream.concat(Stream.ofNullable(owner.getSuperclass()), Stream.of(owner.getInterfaces()))
            .anyMatch(parent -> has(parent, member));
  }
}
