package synod.server.general;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.server.auth.Users;
import synod.server.call.Call;
import synod.server.call.Client.Traffic;
import synod.server.call.Connection;

/**
 * The filters of {@code CLIENT LIST} and {@code CLIENT KILL}: options with a value each, which all
 * have to fit. {@code NOT-} before most of them inverts them.
 */
final class ClientFilters implements Predicate<Connection> {
  /** The client types of Redis. Here all are normal, except for those that get messages. */
  private static final Set<String> TYPES =
      Set.of("normal", "master", "primary", "replica", "slave", "pubsub");

  /** The flags that Valkey documents for {@code CLIENT LIST}. */
  private static final String FLAGS = "AbcdeMNOPrSuUxtTRBI";

  private static final Set<String> WITHOUT_INVERSE = Set.of("SKIPME", "MAXAGE", "IDLE");

  /** These describe a program, whichever replica it uses. */
  private static final Set<String> OF_PROGRAM = Set.of("USER", "NAME", "IP", "LIB-NAME", "LIB-VER");

  private static final String NOT = "NOT-";

  private final Arguments request;
  private final Predicate<String> isUser;
  private final boolean kills;
  private final List<Predicate<Connection>> all = new ArrayList<>();
  private boolean describesProgram;
  private int next = 2;

  private ClientFilters(List<Bytes> request, Predicate<String> isUser) {
    this.request = new Arguments(request);
    this.isUser = isUser;
    this.kills = this.request.is(1, "KILL");
  }

  /** By default, {@code KILL} skips the connection of its caller. */
  static ClientFilters of(Call call, Users users) {
    return new ClientFilters(call.arguments(), name -> users.find(name, true).isPresent())
        .parse(each -> !each.equals(call.connection()));
  }

  /** The other replica has checked the request. */
  static ClientFilters ofOtherReplica(List<Bytes> request) {
    return new ClientFilters(request, name -> true).parse(each -> true);
  }

  boolean concernsAllReplicas() {
    return describesProgram;
  }

  @Override
  public boolean test(Connection connection) {
    for (Predicate<Connection> filter : all) {
      if (!filter.test(connection)) {
        return false;
      }
    }
    return true;
  }

  private ClientFilters parse(Predicate<Connection> isNotOfCaller) {
    boolean skipsOwn = kills;
    while (next < request.size()) {
      String option = request.get(next++).utf8().toUpperCase(Locale.ROOT);
      boolean isInverse = option.startsWith(NOT);
      String name = isInverse ? option.substring(NOT.length()) : option;
      if (next == request.size() || (isInverse && WITHOUT_INVERSE.contains(name))) {
        throw CommandError.syntax();
      }
      if (name.equals("SKIPME") && (request.is(next, "YES") || request.is(next, "NO"))) {
        skipsOwn = request.is(next++, "YES");
      } else {
        Predicate<Connection> filter = filter(name, request.get(next++));
        all.add(isInverse ? filter.negate() : filter);
        describesProgram |= OF_PROGRAM.contains(name);
      }
    }
    if (skipsOwn) {
      all.add(isNotOfCaller);
    }
    return this;
  }

  private Predicate<Connection> filter(String option, Bytes argument) {
    String value = argument.utf8();
    return switch (option) {
      case "ID" -> ids(argument);
      case "ADDR" -> each -> each.client().address().equals(value);
      case "LADDR" -> each -> each.client().localAddress().equals(value);
      case "NAME" -> each -> each.client().name().equals(value);
      case "LIB-NAME" -> each -> each.client().libraryName().equals(value);
      case "LIB-VER" -> each -> each.client().libraryVersion().equals(value);
      case "IP" -> each -> each.client().host().equals(value);
      case "USER" -> user(argument);
      case "TYPE" -> type(argument);
      case "FLAGS" -> flags(argument);
      case "MAXAGE" -> atLeast(Traffic::age, "maxage", argument);
      case "IDLE" -> atLeast(Traffic::idle, "idle", argument);
      case "DB" -> {
        long number = integer(request.get(next - 2).utf8().toUpperCase(Locale.ROOT), argument);
        yield each -> each.client().database() == number;
      }
      default -> throw CommandError.syntax();
    };
  }

  /** Further ids may follow the first. */
  private Predicate<Connection> ids(Bytes first) {
    Set<Long> ids = new HashSet<>(Set.of(Decimal.parse(first).orElse(0)));
    while (next < request.size() && Decimal.parse(request.get(next)).isPresent()) {
      ids.add(request.integer(next++));
    }
    if (ids.stream().anyMatch(id -> id <= 0)) {
      throw CommandError.of(kills ? "client-id should be greater than 0" : "Invalid client ID");
    }
    return each -> ids.contains(each.client().id());
  }

  private Predicate<Connection> user(Bytes argument) {
    String name = argument.utf8();
    if (!isUser.test(name)) {
      throw CommandError.of("No such user '" + Arguments.quoted(argument) + "'");
    }
    return each -> each.client().user().filter(user -> user.name().equals(name)).isPresent();
  }

  private static Predicate<Connection> type(Bytes argument) {
    String type = argument.utf8().toLowerCase(Locale.ROOT);
    if (!TYPES.contains(type)) {
      throw CommandError.of("Unknown client type '" + Arguments.quoted(argument) + "'");
    }
    return each -> type.equals(each.isSubscriber() ? "pubsub" : "normal");
  }

  private static Predicate<Connection> flags(Bytes argument) {
    int[] wanted = argument.utf8().chars().distinct().toArray();
    if (!hasAll(FLAGS, wanted)) {
      throw CommandError.of(
          "Unknown flags found in the provided filter: " + Arguments.quoted(argument));
    }
    return each -> hasAll(each.client().flags(each.traffic()), wanted);
  }

  private static boolean hasAll(String flags, int[] wanted) {
    return Arrays.stream(wanted).allMatch(flag -> flags.indexOf(flag) >= 0);
  }

  private static Predicate<Connection> atLeast(
      ToLongFunction<Traffic> field, String option, Bytes argument) {
    long seconds = integer(option, argument);
    if (seconds <= 0) {
      throw CommandError.of(option + " should be greater than 0");
    }
    return each -> field.applyAsLong(each.traffic()) >= seconds;
  }

  private static long integer(String option, Bytes argument) {
    return Decimal.parse(argument)
        .orElseThrow(() -> CommandError.of(option + " is not an integer or out of range"));
  }
}
