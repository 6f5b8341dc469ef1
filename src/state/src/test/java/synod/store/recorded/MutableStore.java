package synod.store.recorded;

import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import synod.fixtures.Sources;

/**
 * The packages that apply a slot, compiled so that each read of a numeric constant passes {@link
 * Mutation}. A constant {@code X} gets a method {@code X$()}, and each use calls that.
 */
final class MutableStore {
  private static final List<String> PACKAGES = List.of("base", "lua", "commands", "acl", "store");
  private static final String MUTATION = Mutation.class.getName();

  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
  private final List<String> constants = new ArrayList<>();
  private final Path directory;

  MutableStore(Path directory) throws IOException {
    this.directory = directory;
    List<Path> patched = new ArrayList<>();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      JavacTask analysis = task(files, sources());
      Iterable<? extends CompilationUnitTree> units = analysis.parse();
      analysis.analyze();
      for (CompilationUnitTree unit : units) {
        Path copy = directory.resolve("sources").resolve(nameOf(unit));
        Files.createDirectories(copy.getParent());
        patched.add(Files.writeString(copy, new Patch(Trees.instance(analysis), unit).text()));
      }
      if (!task(files, patched).call()) {
        throw new IllegalStateException("the patched sources do not compile");
      }
    }
  }

  private static List<Path> sources() {
    List<Path> packages = PACKAGES.stream().map(Sources::find).toList();
    return Sources.all().stream()
        .filter(file -> !file.endsWith("package-info.java"))
        .filter(file -> packages.stream().anyMatch(file::startsWith))
        .toList();
  }

  private static Path nameOf(CompilationUnitTree unit) {
    Path file = Path.of(unit.getSourceFile().getName());
    return Path.of(unit.getPackageName().toString()).resolve(file.getFileName());
  }

  private JavacTask task(StandardJavaFileManager files, List<Path> sources) {
    List<String> options = List.of("-proc:none", "-encoding", "UTF-8", "-d", directory.toString());
    var units = files.getJavaFileObjectsFromPaths(sources);
    return (JavacTask) compiler.getTask(null, files, null, options, null, units);
  }

  /** Their names, such as {@code base.Prices.Steps.call}, by their numbers. */
  List<String> constants() {
    return constants;
  }

  /** Defines all classes of the project anew, except {@link Mutation}. */
  ClassLoader newLoader() {
    return new ClassLoader(MutableStore.class.getClassLoader()) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("synod.") || name.startsWith(MUTATION)) {
          return super.loadClass(name, resolve);
        }
        Class<?> known = findLoadedClass(name);
        if (known != null) {
          return known;
        }
        byte[] code = codeOf(name.replace('.', '/') + ".class");
        return defineClass(name, code, 0, code.length);
      }
    };
  }

  private byte[] codeOf(String file) {
    Path patched = directory.resolve(file);
    try (InputStream in =
        Files.exists(patched)
            ? Files.newInputStream(patched)
            : MutableStore.class.getResourceAsStream("/" + file)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The insertions into one source file. */
  private final class Patch extends TreePathScanner<Void, Void> {
    private final Trees trees;
    private final CompilationUnitTree unit;
    private final TreeMap<Integer, String> insertions = new TreeMap<>();

    Patch(Trees trees, CompilationUnitTree unit) {
      this.trees = trees;
      this.unit = unit;
    }

    String text() throws IOException {
      scan(unit, null);
      Path file = Path.of(unit.getSourceFile().getName());
      StringBuilder text = new StringBuilder(Files.readString(file, StandardCharsets.UTF_8));
      insertions.descendingMap().forEach(text::insert);
      return text.toString();
    }

    private void insertBefore(Tree tree, String text) {
      long start = trees.getSourcePositions().getStartPosition(unit, tree);
      insertions.merge((int) start, text, String::concat);
    }

    private void insertAfter(Tree tree, String text) {
      long end = trees.getSourcePositions().getEndPosition(unit, tree);
      insertions.merge((int) end, text, String::concat);
    }

    /** The number of the constant that a tree declares or names. */
    private Optional<Integer> constantAt(TreePath path) {
      if (!(trees.getElement(path) instanceof VariableElement field)
          || field.getKind() != ElementKind.FIELD
          || !(field.getConstantValue() instanceof Number
              || field.getConstantValue() instanceof Character)) {
        return Optional.empty();
      }
      String[] parts = (field.getEnclosingElement() + "." + field).split("\\.", 3);
      if (!parts[0].equals("synod")
          || !PACKAGES.contains(parts[1])
          || parts[2].endsWith("serialVersionUID")) {
        return Optional.empty();
      }
      String name = parts[1] + "." + parts[2];
      if (!constants.contains(name)) {
        constants.add(name);
      }
      return Optional.of(constants.indexOf(name));
    }

    /** Each number in {@code Prices} counts as a constant. Its record gets an explicit accessor. */
    @Override
    public Void visitClass(ClassTree tree, Void nothing) {
      TypeElement type = (TypeElement) trees.getElement(getCurrentPath());
      if (type.toString().startsWith("synod.base.Prices.")) {
        for (RecordComponentElement price : type.getRecordComponents()) {
          constants.add(type.toString().substring("synod.".length()) + "." + price.getSimpleName());
          insertAfter(
              tree.getMembers().getLast(),
              "public %1$s %2$s() { return (%1$s) %3$s.of(%4$s, %2$s); }"
                  .formatted(
                      price.asType(), price.getSimpleName(), MUTATION, constants.size() - 1));
        }
      }
      return super.visitClass(tree, nothing);
    }

    /** The initializer moves into the method, so a constant follows those that it is made of. */
    @Override
    public Void visitVariable(VariableTree tree, Void nothing) {
      Optional<Integer> constant = constantAt(getCurrentPath());
      constant.ifPresent(number ->
          insertBefore(
              tree.getInitializer(),
              "%1$s; public static %2$s %3$s$() { return (%2$s) %4$s.of(%5$s, (%2$s) ("
                  .formatted(
                      tree.getInitializer(), tree.getType(), tree.getName(), MUTATION, number)));
      super.visitVariable(tree, nothing);
      constant.ifPresent(number -> insertAfter(tree.getInitializer(), ")); }"));
      return null;
    }

    @Override
    public Void visitIdentifier(IdentifierTree tree, Void nothing) {
      if (constantAt(getCurrentPath()).isPresent()) {
        // A class inherits the constants of an interface, but not its static methods.
        insertBefore(tree, trees.getElement(getCurrentPath()).getEnclosingElement() + ".");
        insertAfter(tree, "$()");
      }
      return null;
    }

    @Override
    public Void visitMemberSelect(MemberSelectTree tree, Void nothing) {
      constantAt(getCurrentPath()).ifPresent(number -> insertAfter(tree, "$()"));
      return super.visitMemberSelect(tree, nothing);
    }

    @Override
    public Void visitImport(ImportTree tree, Void nothing) {
      return null;
    }

    @Override
    public Void visitSwitch(SwitchTree tree, Void nothing) {
      patchSelector(tree.getExpression(), tree.getCases());
      return super.visitSwitch(tree, nothing);
    }

    @Override
    public Void visitSwitchExpression(SwitchExpressionTree tree, Void nothing) {
      patchSelector(tree.getExpression(), tree.getCases());
      return super.visitSwitchExpression(tree, nothing);
    }

    /** A label must stay a constant, so the selector changes in its place. */
    private void patchSelector(ExpressionTree selector, List<? extends CaseTree> cases) {
      for (ExpressionTree label :
          cases.stream().flatMap(each -> each.getExpressions().stream()).toList()) {
        Optional<Integer> constant = constantAt(new TreePath(getCurrentPath(), label));
        if (constant.isPresent()) {
          insertBefore(
              selector, "(%s.selector(%s, %s, ".formatted(MUTATION, constant.get(), label));
          insertAfter(selector, "))");
        }
      }
    }

    @Override
    public Void visitCase(CaseTree tree, Void nothing) {
      scan(tree.getGuard(), nothing);
      return tree.getBody() == null
          ? scan(tree.getStatements(), nothing)
          : scan(tree.getBody(), nothing);
    }
  }
}
