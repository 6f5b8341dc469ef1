package synod.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import synod.pages.Page.Command;

/** A command on the pages for operators needs a test that types it, or a reason here. */
class OperatorPagesTest {
  /** The beginning of a command, and why no test types it. */
  private static final Map<String, String> NOT_TYPED =
      Map.ofEntries(
          Map.entry("mvn ", "FirstStepsIT starts Synod so; other tests call the scripts of dist"),
          Map.entry("synod bench", "it takes both processors for two minutes"),
          Map.entry("./run-cluster.sh migrate --to FILE", "MigrateIT runs it with its own files"),
          Map.entry("redis_exporter ", "a program of others, which Debian names differently"),
          Map.entry("journalctl ", "needs a running systemd"),
          Map.entry("systemctl status ", "needs a running systemd"),
          Map.entry("systemctl edit ", "opens an editor"),
          Map.entry("java -jar target/synod.jar", "WindowsIT types it with the JDK for Windows"),
          Map.entry("chart=", "only helm reads it"),
          Map.entry("helm ", "needs Kubernetes; ChartTest renders the chart"),
          Map.entry("kubectl logs ", "needs Kubernetes"),
          Map.entry("kubectl delete pvc", "needs Kubernetes"),
          Map.entry("kubectl drain", "needs Kubernetes"),
          Map.entry("kubectl scale ", "needs Kubernetes"),
          Map.entry("kubectl port-forward", "needs Kubernetes"),
          Map.entry("kubectl set image ", "needs Kubernetes and a registry"),
          Map.entry("kubectl exec synod-1 -- synod exec 'member ", "needs pods that come and go"),
          Map.entry("kubectl exec synod-1 -- synod exec \"member ", "needs pods that come and go"),
          Map.entry("sh docs/scripts/restart-pods.sh", "needs the evictions of Kubernetes"));

  private final OperatorPages pages = new OperatorPages();

  private List<Command> typed() {
    List<Path> tests = new ArrayList<>(OperatorPages.files(OperatorPages.SCRIPTS));
    tests.add(
        OperatorPages.HOME.resolve(
            "src/acceptance/src/test/java/synod/process/disks/RecoverIT.java"));
    tests.add(
        OperatorPages.HOME.resolve(
            "src/acceptance/src/test/java/synod/process/versions/UpgradingIT.java"));
    return tests.stream()
        .flatMap(test -> pages.namedIn(OperatorPages.read(test)).stream())
        .toList();
  }

  /** A sentence may name a command that is typed elsewhere, such as {@code synod recover}. */
  private static boolean isAmong(List<Command> typed, Command command) {
    return typed.contains(command)
        || (command.isInSentence()
            && typed.stream().anyMatch(other -> plain(other).contains(plain(command))));
  }

  private static String plain(Command command) {
    return command.text().replaceAll("\\./run-cluster\\.sh", "synod") + " ";
  }

  @Test
  void eachCommandIsTypedByATestOrHasAReason() {
    List<Command> typed = typed();
    List<String> left =
        pages.all().stream()
            .filter(command -> !isAmong(typed, command))
            .filter(command -> NOT_TYPED.keySet().stream().noneMatch(command.text()::startsWith))
            .map(Command::toString)
            .toList();

    assertEquals(
        "",
        String.join("\n", left),
        "type these in a script of " + OperatorPages.SCRIPTS + ", or put output between ```");
  }

  @Test
  void eachReasonIsStillNeeded() {
    List<String> idle = new ArrayList<>(NOT_TYPED.keySet());
    idle.removeIf(start -> pages.all().stream().anyMatch(one -> one.text().startsWith(start)));

    assertEquals(List.of(), idle);
  }

  @Test
  void commandsAreFoundInBlocksListsAndSentences() {
    String markdown =
        """
        # A `first` page

        Set `max-key`, and type `synod
        status`:

            one \\
              two
            three

        1. Then:

               four

        ```
        output
        ```

        ## Next

        ```sh
        # a comment
        cat <<END
        five

        END
        for n in 1; do
          six
        done
        ```
        """;

    assertEquals(
        List.of(
            "a.md#a-first-page: synod status",
            "a.md#a-first-page: one \\\n  two",
            "a.md#a-first-page: three",
            "a.md#a-first-page: four",
            "a.md#next: cat <<END\nfive\n\nEND",
            "a.md#next: for n in 1; do\n  six\ndone"),
        Page.commands("a.md", markdown).stream().map(Command::toString).toList());
  }
}
