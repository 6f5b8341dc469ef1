package synod.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the process that listens on a port, if {@code ss} or {@code lsof} is there and may tell.
 */
public final class PortOwner {
  private static final Pattern OF_SS =
      Pattern.compile("users:\\(\\(\"(?<name>[^\"]*)\",pid=(?<pid>\\d+)");
  private static final Pattern OF_LSOF = Pattern.compile("(?m)^p(?<pid>\\d+)\nc(?<name>.*)");

  private PortOwner() {}

  public static String find(int port) {
    return ask(OF_SS, "ss", "-Hltnp", "sport = :" + port)
        .or(() -> askLsof(port))
        .orElse("another process");
  }

  static Optional<String> askLsof(int port) {
    return ask(OF_LSOF, "lsof", "-nP", "-iTCP:" + port, "-sTCP:LISTEN", "-Fpc");
  }

  private static Optional<String> ask(Pattern answer, String... command) {
    try {
      Process program =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      Matcher owner = answer.matcher(new String(program.getInputStream().readAllBytes(), UTF_8));
      return owner.find()
          ? Optional.of(owner.group("name") + " (pid " + owner.group("pid") + ")")
          : Optional.empty();
    } catch (IOException notInstalled) {
      return Optional.empty();
    }
  }
}
