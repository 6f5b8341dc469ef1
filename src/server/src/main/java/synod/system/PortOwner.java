package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the process that listens on a port, where {@code ss} is installed and may tell. */
final class PortOwner {
  private static final Pattern OWNER = Pattern.compile("users:\\(\\(\"([^\"]*)\",pid=(\\d+)");

  private PortOwner() {}

  static String find(int port) {
    try {
      Process ss = new ProcessBuilder("ss", "-Hltnp", "sport = :" + port).start();
      String answer = new String(ss.getInputStream().readAllBytes(), UTF_8);
      Matcher owner = OWNER.matcher(answer);
      return owner.find() ? owner.group(1) + " (pid " + owner.group(2) + ")" : "another process";
    } catch (IOException e) {
      return "another process";
    }
  }
}
