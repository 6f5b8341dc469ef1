package synod.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;

/** A page of the manual, from which a test copies as a reader would. */
record ManualPage(String text) {
  /** The path is below {@code docs}. */
  static ManualPage read(String path) throws IOException {
    return new ManualPage(Files.readString(Programs.HOME.resolve("docs").resolve(path)));
  }

  /** The first group of the first match. */
  String find(String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertTrue(found.find(), "the page has no " + pattern);
    return found.group(1);
  }

  /** The cells of each row of the first table behind a heading, without the table's head. */
  List<List<String>> table(String heading) {
    return find("(?s)# " + heading + "\n.*?--- \\|\n(.*?)\n\n")
        .lines()
        .map(row -> Arrays.stream(row.split("\\|")).skip(1).map(String::strip).toList())
        .toList();
  }

  /** Sends the page's {@code ACL SETUSER} for this user. */
  void createUser(Jedis operator, String user, String password) {
    String rules = find("ACL SETUSER " + user + " (.*)").replace("PASSWORD", password);
    operator.aclSetUser(user, rules.split(" ", -1));
  }
}
