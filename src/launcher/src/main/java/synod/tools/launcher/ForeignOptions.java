package synod.tools.launcher;

import java.util.List;
import java.util.Optional;

/** Names what replaces an option of redis-cli or etcdctl. */
final class ForeignOptions {
  private ForeignOptions() {}

  /** The advice for the first such option in a line that was refused. */
  static Optional<String> advice(List<String> words) {
    return words.stream()
        .map(word -> word.split("=", 2)[0])
        .filter(name -> !replacement(name).isEmpty())
        .map(name -> "there is no option '" + name + "': " + replacement(name))
        .findFirst();
  }

  private static String replacement(String option) {
    return switch (option) {
      case "-a", "--pass", "--password", "--user" ->
          "the variables SYNOD_USER and SYNOD_PASSWORD log the console in";
      case "--tls", "--cacert", "--cert" ->
          "the variable SYNOD_TLS names the directory with the certificates";
      case "--endpoints" -> "--url names the replicas, as in: --url HOST:PORT exec 'get a'";
      case "--raw", "--print-value-only" -> "exec 'get KEY' prints the value alone";
      case "--csv", "-w", "--write-out" -> "exec --json 'COMMAND' prints the reply for programs";
      case "--scan" -> "exec 'keys PATTERN' lists keys";
      case "--rdb" -> "exec 'backup FILE' and 'export FILE' copy the store";
      case "-x", "-r", "--pipe", "--eval", "--bigkeys", "--latency" ->
          "use redis-cli itself, which works with every replica";
      default -> "";
    };
  }
}
