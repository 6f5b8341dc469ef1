package synod.build;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** The tests that a command line of Maven selects, together with the profiles of the pom. */
final class MavenCall {
  private final List<String> words;
  private final Document pom;
  private final Set<String> modules;
  private final Optional<TagExpression> included;
  private final Optional<TagExpression> excluded;

  MavenCall(List<String> words) throws Exception {
    this.words = words;
    this.pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new File("pom.xml"));
    this.included = expression("groups");
    this.excluded = expression("excludedGroups");
    this.modules = new TreeSet<>(inPom("modules/module"));
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).equals("-pl") && !modules.remove(words.get(i + 1).substring(1))) {
        throw new AssertionError("only '-pl !MODULE' is understood: " + words);
      }
    }
  }

  boolean runs(TestMethod test) {
    List<TestTag> tags = test.tags().stream().map(TestTag::create).toList();
    return modules.contains("src/" + test.module())
        && runsClass(test.type())
        && included.map(expression -> expression.evaluate(tags)).orElse(true)
        && !excluded.map(expression -> expression.evaluate(tags)).orElse(false);
  }

  /** Surefire and Failsafe find their classes by name. */
  private boolean runsClass(String name) {
    return words.contains("verify")
        ? name.endsWith("Test") || name.endsWith("IT")
        : words.contains("test") && name.endsWith("Test");
  }

  private Optional<TagExpression> expression(String property) throws Exception {
    List<String> values = inPom("properties/" + property);
    values.addAll(after("-D" + property + "="));
    return Optional.of(values.getLast().replace(',', '|'))
        .filter(text -> !text.isEmpty())
        .map(text ->
            TagExpression.parseFrom(text).tagExpressionOrThrow(IllegalArgumentException::new));
  }

  /** The values of the project, and then those of the named profiles, in the order of the pom. */
  private List<String> inPom(String path) throws Exception {
    StringBuilder query = new StringBuilder("/project/" + path);
    after("-P").forEach(id -> query.append(" | //profile[id='" + id + "']/" + path));
    var xpath = XPathFactory.newInstance().newXPath();
    NodeList nodes = (NodeList) xpath.evaluate(query.toString(), pom, XPathConstants.NODESET);
    return new ArrayList<>(
        IntStream.range(0, nodes.getLength())
            .mapToObj(i -> nodes.item(i).getTextContent())
            .toList());
  }

  private List<String> after(String prefix) {
    return words.stream()
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()))
        .toList();
  }
}
