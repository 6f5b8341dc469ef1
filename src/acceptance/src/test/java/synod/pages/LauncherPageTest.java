package synod.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.pages.OperatorPages.HOME;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The launcher's reference repeats its help. {@code -Dlauncher.write=true} renews the page. */
class LauncherPageTest {
  private static final Path PAGE = HOME.resolve("docs/reference/launcher.md");
  private static final Path HELP =
      HOME.resolve("src/console/src/main/resources/synod/tools/console/shell/help.txt");
  private static final String BLOCK = "```text\n";

  @Test
  void thePageHasAllCommandsAndVariables() throws IOException {
    String[] help = Files.readString(HELP).split("\n----\n|\nenvironment\n", -1);
    String page = withBlock(Files.readString(PAGE), "## Commands", help[1]);
    page = withBlock(page, "## Variables", help[2].replaceAll("(?m)^  ", ""));
    if (Boolean.getBoolean("launcher.write")) {
      Files.writeString(PAGE, page);
    }

    assertEquals(page, Files.readString(PAGE), "run this test with -Dlauncher.write=true");
  }

  /** Replaces the content of the first block below a heading. */
  private static String withBlock(String page, String heading, String content) {
    int start = page.indexOf(BLOCK, page.indexOf(heading)) + BLOCK.length();
    return page.substring(0, start) + content + page.substring(page.indexOf("```", start));
  }
}
