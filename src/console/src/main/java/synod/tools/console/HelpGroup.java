package synod.tools.console;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The groups in which {@code help} lists the console's commands. Each command is in one group. No
 * group has the name of a command, because {@code help NAME} explains both.
 */
enum HelpGroup {
  DATA("Read and write keys", "put get delete exists keys count incr expire ttl locks select"),
  SESSIONS("Write only once, or only if a key is unchanged", "version cas session do outcome"),
  COPIES("Copy the whole store", "snapshot backup restore import export"),
  REPLICAS(
      "Check and control the replicas",
      "status leader verify use lead elect restart repair readmit"),
  MEMBERSHIP("Change the members and their quorums", "members member quorums"),
  SETTINGS("Change how the store works", "config reload cache leases upgrade"),
  ACTIVITY("See what the replicas do", "top explain history events log trace costs metrics"),
  FAULTS(
      "Cause faults on purpose",
      "demo crash kill start pause resume cut isolate partition slow heal"),
  SPEED("Measure the store", "load bench"),
  OTHER("Use the console", "redis help exit");

  private final String purpose;
  private final String commands;

  HelpGroup(String purpose, String commands) {
    this.purpose = purpose;
    this.commands = commands;
  }

  static Optional<HelpGroup> find(String word) {
    return Stream.of(values()).filter(group -> group.word().equals(word)).findFirst();
  }

  /** As the user types it. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  String purpose() {
    return purpose;
  }

  List<String> commands() {
    return List.of(commands.split(" ", -1));
  }
}
