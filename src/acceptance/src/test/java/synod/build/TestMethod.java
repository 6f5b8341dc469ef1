package synod.build;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A test as its source declares it. The sources are parsed, because no build compiles all modules
 * before it runs the tests of this one.
 *
 * @param module the module's directory below {@code src}
 * @param type the top-level class that runs the method, which may inherit it
 * @param tags those of the method, and of the classes that enclose or inherit it
 */
record TestMethod(String module, String type, String name, Set<String> tags) {
  private static final Set<String> TESTS =
      Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");

  private record Source(String module, String packageName, ClassTree tree) {}

  /** Returns the tests of all modules in a directory. */
  static List<TestMethod> below(Path modules) throws IOException {
    List<Source> sources = parse(modules.toAbsolutePath());
    List<TestMethod> tests = new ArrayList<>();
    for (Source source : sources) {
      if (!source.tree.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
        tests.addAll(testsOf(source, source.tree, Set.of(), sources));
      }
    }
    return tests;
  }

  private static List<Source> parse(Path modules) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<Source> sources = new ArrayList<>();
    try (var manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      List<Path> files = filesOf(modules);
      var units = manager.getJavaFileObjectsFromPaths(files);
      JavacTask task = (JavacTask) compiler.getTask(null, manager, null, null, null, units);
      for (CompilationUnitTree unit : task.parse()) {
        String module =
            modules.relativize(manager.asPath(unit.getSourceFile())).getName(0).toString();
        for (Tree declared : unit.getTypeDecls()) {
          sources.add(new Source(module, "" + unit.getPackageName(), (ClassTree) declared));
        }
      }
    }
    return sources;
  }

  /** Stays out of the build directories, which another build may be changing. */
  private static List<Path> filesOf(Path directory) throws IOException {
    Path tests = directory.resolve("src/test/java");
    if (Files.isDirectory(tests)) {
      try (Stream<Path> all = Files.walk(tests)) {
        return all.filter(file -> file.toString().endsWith(".java")).toList();
      }
    }
    List<Path> files = new ArrayList<>();
    try (var children = Files.newDirectoryStream(directory, Files::isDirectory)) {
      for (Path child : children) {
        if (!child.endsWith("target")) {
          files.addAll(filesOf(child));
        }
      }
    }
    return files;
  }

  private static List<TestMethod> testsOf(
      Source top, ClassTree type, Set<String> outerTags, List<Source> sources) {
    Set<String> tags = outerTags;
    List<Tree> members = new ArrayList<>();
    for (var each = Optional.of(type);
        each.isPresent();
        each = parentOf(each.get(), top, sources)) {
      tags = with(tags, each.get().getModifiers());
      members.addAll(each.get().getMembers());
    }
    List<TestMethod> tests = new ArrayList<>();
    for (Tree member : members) {
      if (member instanceof MethodTree method && has(method.getModifiers(), TESTS)) {
        Set<String> all = with(tags, method.getModifiers());
        tests.add(
            new TestMethod(top.module, "" + top.tree.getSimpleName(), "" + method.getName(), all));
      } else if (member instanceof ClassTree inner && has(inner.getModifiers(), Set.of("Nested"))) {
        tests.addAll(testsOf(top, inner, tags, sources));
      }
    }
    return tests;
  }

  /** Of several classes with the name, prefers the one in the same package. */
  private static Optional<ClassTree> parentOf(ClassTree type, Source top, List<Source> sources) {
    String name = String.valueOf(type.getExtendsClause());
    return sources.stream()
        .filter(source -> source.tree.getSimpleName().contentEquals(name))
        .max(Comparator.comparing(source -> source.packageName.equals(top.packageName)))
        .map(Source::tree);
  }

  private static boolean has(ModifiersTree modifiers, Set<String> annotations) {
    return modifiers.getAnnotations().stream()
        .anyMatch(each -> annotations.contains(each.getAnnotationType().toString()));
  }

  private static Set<String> with(Set<String> tags, ModifiersTree modifiers) {
    Set<String> all = new TreeSet<>(tags);
    for (AnnotationTree each : modifiers.getAnnotations()) {
      if (each.getAnnotationType().toString().equals("Tag")) {
        all.add(each.getArguments().get(0).toString().replace("\"", ""));
      }
    }
    return all;
  }
}
