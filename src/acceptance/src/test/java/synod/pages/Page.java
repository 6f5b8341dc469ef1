package synod.pages;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the commands in Markdown. Indented blocks and those marked {@code sh} hold commands. Other
 * fenced blocks hold output, or the content of files. Code within a sentence is a command if it
 * begins with the name of a program.
 */
final class Page {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern CALL =
      Pattern.compile(
          "([A-Z_]+=\\S* )*(\\./\\S+|run-cluster\\.sh|(bin/)?synod|java|mvn|redis-cli|apt(-get)?|dpkg"
              + "|\\w+ctl|docker|podman|sha256sum|ssh|scp|kill|ch(mod|own)|install|cp|mv|rm) .+");
  private static final Pattern HERE_DOCUMENT = Pattern.compile("<<'?(\\w+)'?$");
  private static final Pattern CONTINUATION = Pattern.compile("( |done\\b|fi\\b|}).*");

  /**
   * @param section such as {@code backup.md#restore}
   * @param number its place among the commands of the page, since a text may occur twice
   */
  record Command(String section, int number, String text, boolean isInSentence) {
    @Override
    public String toString() {
      return section + ": " + text;
    }
  }

  private final String name;
  private final List<Command> commands = new ArrayList<>();
  private String anchor = "";

  private Page(String name) {
    this.name = name;
  }

  static List<Command> commands(String name, String markdown) {
    Page page = new Page(name);
    List<String> parts = List.of(markdown.split("(?m)^ *```", -1));
    for (int i = 0; i < parts.size(); i++) {
      String part = parts.get(i);
      if (i % 2 == 0) {
        List.of(part.split("\n\n+", -1)).forEach(page::readParagraph);
      } else if (part.matches("(?s)(sh|bash|shell|console)\n.*")) {
        page.readBlock(part.substring(part.indexOf('\n') + 1));
      }
    }
    return page.commands;
  }

  private void readParagraph(String paragraph) {
    if (paragraph.startsWith("    ")) {
      readBlock(paragraph);
    } else if (paragraph.startsWith("#")) {
      anchor =
          paragraph.toLowerCase(Locale.ROOT).replaceAll("[^\\w\\- ]", "").strip().replace(' ', '-');
    } else {
      CODE.matcher(paragraph)
          .results()
          .map(code -> code.group(1).replaceAll("\\s+", " "))
          .filter(CALL.asMatchPredicate())
          .forEach(text -> add(text, true));
    }
  }

  private void readBlock(String block) {
    List<String> texts = new ArrayList<>();
    String end = "";
    for (String line : block.stripTrailing().stripIndent().lines().toList()) {
      if (!end.isEmpty() || CONTINUATION.matcher(line).matches()) {
        texts.add(texts.removeLast() + "\n" + line);
        end = line.equals(end) ? "" : end;
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        texts.add(line);
        Matcher document = HERE_DOCUMENT.matcher(line);
        end = document.find() ? document.group(1) : "";
      }
    }
    texts.forEach(text -> add(text, false));
  }

  private void add(String text, boolean isInSentence) {
    commands.add(new Command(name + "#" + anchor, commands.size(), text, isInSentence));
  }
}
