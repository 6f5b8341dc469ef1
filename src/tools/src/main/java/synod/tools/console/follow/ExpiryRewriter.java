package synod.tools.console.follow;

import static synod.tools.console.follow.HeldExpiry.FIELDS;
import static synod.tools.console.follow.HeldExpiry.INDEX;
import static synod.tools.console.follow.HeldExpiry.KEY;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.dump.Dumped;
import synod.commands.dump.Payload;
import synod.tools.console.shell.RawText;

/**
 * Rewrites the times in a command of the source for {@link HeldExpiry}, and keeps its index. Redis
 * 7 sends all times as ms since 1970. Older versions send them as their clients did.
 */
final class ExpiryRewriter {
  private static final List<String> UNITS = List.of("EX", "PX", "EXAT", "PXAT");

  /** The first type of an RDB that has fields with times. */
  private static final int FIRST_EXPIRING_HASH = 22;

  private final LongSupplier sourceTime;

  /** {@code sourceTime}: the clock of the source, in ms since 1970. */
  ExpiryRewriter(LongSupplier sourceTime) {
    this.sourceTime = sourceTime;
  }

  /** The command, whose name is in upper case, and then the changes of the index. */
  List<Write> rewrite(Write write) {
    List<String> command = new ArrayList<>(write.arguments());
    List<String> expiring = holdTimes(command);
    List<Write> writes = new ArrayList<>(List.of(new Write(write.database(), command)));
    if (!expiring.isEmpty()) {
      writes.add(index("SADD", write.database(), expiring));
    }
    List<String> keys = command.subList(1, command.size());
    switch (write.name()) {
      case "DEL", "UNLINK" -> writes.add(index("SREM", write.database(), bothKinds(keys)));
      case "RENAME", "RENAMENX", "COPY" ->
          writes.add(index("SADD", Translator.destination(write), bothKinds(keys.subList(1, 2))));
      case "MOVE" ->
          writes.add(index("SADD", Translator.destination(write), bothKinds(keys.subList(0, 1))));
      default -> {}
    }
    return writes;
  }

  /** Changes the command, and returns its members of the index. */
  private List<String> holdTimes(List<String> command) {
    String name = command.get(0);
    switch (name) {
      case "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT" -> {
        command.set(0, "PEXPIREAT");
        command.set(2, held(unitOf(name), command.get(2)));
        return List.of(KEY + command.get(1));
      }
      case "HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT" -> {
        command.set(0, "HPEXPIREAT");
        command.set(2, held(unitOf(name.substring(1)), command.get(2)));
        return List.of(FIELDS + command.get(1));
      }
      case "SETEX", "PSETEX" -> {
        command.set(0, "SET");
        command.addAll(List.of("PXAT", held(unitOf(name), command.remove(2))));
        return List.of(KEY + command.get(1));
      }
      case "SET", "GETEX" -> {
        boolean expires = holdOption(command, name.equals("SET") ? 3 : 2);
        return expires ? List.of(KEY + command.get(1)) : List.of();
      }
      case "HSETEX", "HGETEX" -> {
        return holdOption(command, 2) ? List.of(FIELDS + command.get(1)) : List.of();
      }
      case "MSETEX" -> {
        return holdMany(command);
      }
      case "RESTORE" -> {
        return holdRestored(command);
      }
      default -> {
        return List.of();
      }
    }
  }

  private static String unitOf(String command) {
    return (command.startsWith("P") ? "PX" : "EX") + (command.endsWith("AT") ? "AT" : "");
  }

  /** Finds an option such as {@code EX 5}, from an argument on. Returns whether there is one. */
  private boolean holdOption(List<String> command, int from) {
    for (int i = from; i + 1 < command.size(); i++) {
      String option = command.get(i).toUpperCase(Locale.ROOT);
      if (UNITS.contains(option)) {
        command.set(i, "PXAT");
        command.set(i + 1, held(option, command.get(i + 1)));
        return true;
      } else if (option.equals("FIELDS")) {
        i += 1 + Integer.parseInt(command.get(i + 1)) * (command.get(0).equals("HSETEX") ? 2 : 1);
      } else if (option.startsWith("IF")) {
        i++; // the value of the condition
      }
    }
    return false;
  }

  private List<String> holdMany(List<String> command) {
    int end = 2 + 2 * Integer.parseInt(command.get(1));
    List<String> members = new ArrayList<>();
    if (holdOption(command, end)) {
      for (int i = 2; i < end; i += 2) {
        members.add(KEY + command.get(i));
      }
    }
    return members;
  }

  private List<String> holdRestored(List<String> command) {
    List<String> members = new ArrayList<>();
    if (Long.parseLong(command.get(2)) != 0) {
      boolean isAbsolute = command.subList(4, command.size()).removeIf("ABSTTL"::equalsIgnoreCase);
      command.set(2, held(isAbsolute ? "PXAT" : "PX", command.get(2)));
      command.add("ABSTTL");
      members.add(KEY + command.get(1));
    }
    String payload = command.get(3);
    try {
      if (payload.charAt(0) >= FIRST_EXPIRING_HASH
          && Payload.read(Bytes.of(RawText.toBytes(payload)), Integer.MAX_VALUE)
              instanceof Dumped.Fields hash) {
        Map<Bytes, Long> times = new LinkedHashMap<>(hash.expiries());
        times.replaceAll((field, time) -> HeldExpiry.hold(time));
        Bytes held = Payload.write(new Dumped.Fields(hash.values(), times));
        command.set(3, RawText.fromBytes(held.array()));
        members.add(FIELDS + command.get(1));
      }
    } catch (CommandError unknown) {
      // The store refuses this payload too, and its reason is reported.
    }
    return members;
  }

  private String held(String unit, String amount) {
    long ms = Long.parseLong(amount) * (unit.startsWith("P") ? 1 : 1000);
    return String.valueOf(HeldExpiry.hold(unit.endsWith("AT") ? ms : sourceTime.getAsLong() + ms));
  }

  private static List<String> bothKinds(List<String> keys) {
    List<String> members = new ArrayList<>();
    keys.forEach(key -> members.addAll(List.of(KEY + key, FIELDS + key)));
    return members;
  }

  private static Write index(String command, int database, List<String> members) {
    List<String> arguments = new ArrayList<>(List.of(command, INDEX));
    arguments.addAll(members);
    return new Write(database, arguments);
  }
}
