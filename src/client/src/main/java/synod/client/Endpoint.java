package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a server, as users write it: {@code HOST:PORT[/DATABASE]}, or a URL.
 *
 * <pre>
 *   redis://[[USER:]PASSWORD@]HOST[:PORT][/DATABASE][?db=DATABASE][&amp;password=PASSWORD]
 * </pre>
 *
 * <p>{@code rediss} means TLS, and {@code valkey} and {@code valkeys} are other names of the two
 * schemes. As for {@code redis-cli}, a single word before the {@code @} is the password. Neither
 * {@link #toString} nor an error shows a password. An error about a URL quotes no part of it, since
 * a mistake can move the password anywhere.
 *
 * @param host an IPv6 address has no brackets
 * @param database empty if the address names none
 * @param isEncrypted whether the scheme asks for TLS
 * @param user empty if the address names none
 * @param password empty if the address has none
 */
public record Endpoint(
    String host,
    int port,
    Optional<Integer> database,
    boolean isEncrypted,
    Optional<String> user,
    Optional<String> password) {
  private static final int DEFAULT_PORT = 6379;
  private static final int MAX_PORT = 65_535;
  private static final String FORM = "redis://[USER:PASSWORD@]HOST[:PORT][/DATABASE]";
  private static final String SCHEME = "[A-Za-z][A-Za-z0-9+.-]*";
  private static final String NUMBER = "[0-9]{1,9}";

  private static final Pattern URL =
      Pattern.compile(
          "(?<scheme>"
              + SCHEME
              + ")://(?:(?<login>.*)@)?(?<server>[^/?]*)(?:/(?<path>[^?]*))?"
              + "(?:\\?(?<query>.*))?",
          Pattern.DOTALL);
  private static final Pattern SERVER =
      Pattern.compile(
          "(?:\\[(?<ipv6>[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*(?:%[\\w.-]+)?)]|(?<name>[\\p{L}\\p{N}_.-]+))"
              + "(?::(?<port>.*))?");

  /** The last colon begins the port, so an IPv6 address may lack its brackets. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?:\\[(?<ipv6>[\\w:.%-]+)]|(?<name>[\\p{L}\\p{N}_.-]+|[0-9A-Fa-f:.]+))"
              + ":(?<port>[0-9]{1,5})(?:/(?<database>"
              + NUMBER
              + "))?");

  /** A login, what may be one without its host, and the value of the option. */
  private static final Pattern SECRET =
      Pattern.compile(
          "(?<=[a-z]://)(?!\\[USER)(?:[^\\n]*(?=@)|[^\\s/:\\[]*:(?![0-9]+\\b|PORT)[^\\s']+)"
              + "|(?<=[?&,]password=)[^\\s']+",
          Pattern.CASE_INSENSITIVE);

  /**
   * Reads an address. It does not look up the host.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static Endpoint parse(String text) {
    String address = text.replaceFirst("^\\x{FEFF}", "").strip();
    Matcher url = URL.matcher(address);
    return url.matches() ? ofUrl(url) : ofPlain(address);
  }

  /**
   * Reads addresses with commas or blanks between them.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static List<Endpoint> parseList(String text) {
    return split(text).stream().map(Endpoint::parse).toList();
  }

  /** Splits a list of addresses. A comma inside a password is not a separator. */
  public static List<String> split(String text) {
    boolean mayHoldLogin = text.contains("@") || text.contains("=");
    String separator = mayHoldLogin ? "[,\\s]+(?=" + SCHEME + "://)" : "[,\\s]+";
    return Arrays.stream(text.strip().split(separator)).toList();
  }

  /** Whether the text begins like a URL, of whichever scheme. */
  public static boolean isUrl(String text) {
    return URL.matcher(text.strip()).matches();
  }

  /** Returns the message with the credentials of each URL replaced by {@code ***}. */
  public static String hidePasswords(String message) {
    return SECRET.matcher(message).replaceAll("***");
  }

  // ---------------------------------------------------------------- reading

  private static Endpoint ofPlain(String text) {
    Matcher parts = PLAIN.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group("port")) > MAX_PORT) {
      boolean isHarmless = text.matches("(?i)(?!(redis|valkey)s?:)[\\w.:/\\[\\] -]*");
      throw new IllegalArgumentException(
          (isHarmless ? "'" + text + "'" : "this") + " is no address: write HOST:PORT, or " + FORM);
    }
    return new Endpoint(
        group(parts, "ipv6").orElseGet(() -> parts.group("name")),
        Integer.parseInt(parts.group("port")),
        group(parts, "database").map(Integer::valueOf),
        false,
        Optional.empty(),
        Optional.empty());
  }

  private static Endpoint ofUrl(Matcher url) {
    String scheme = url.group("scheme").toLowerCase(Locale.ROOT);
    require(scheme.matches("(redis|valkey)s?"), "has another scheme than redis, rediss or valkey");
    String login = group(url, "login").orElse("");
    require(
        login.chars().noneMatch(c -> "/?#".indexOf(c) >= 0),
        "has one of / ? # @ in its password, which are written %2F %3F %23 %40");
    Matcher server = SERVER.matcher(url.group("server"));
    require(server.matches(), "has no valid host");
    String port = group(server, "port").orElse(String.valueOf(DEFAULT_PORT));
    require(port.matches(NUMBER) && Integer.parseInt(port) <= MAX_PORT, "has no valid port");
    List<String> options = options(group(url, "query"));
    Optional<String> database = group(url, "path").or(() -> option(options, "db="));
    require(database.orElse("0").matches(NUMBER), "has a database that is no number");
    int colon = login.indexOf(':');
    return new Endpoint(
        group(server, "ipv6").map(Endpoint::decode).orElseGet(() -> server.group("name")),
        Integer.parseInt(port),
        database.map(Integer::valueOf),
        scheme.matches("rediss|valkeys"),
        given(login.substring(0, Math.max(0, colon))).map(Endpoint::decode),
        given(login.substring(colon + 1))
            .or(() -> option(options, "password="))
            .map(Endpoint::decode));
  }

  /** An option that is ignored could be one that asks for more safety. */
  private static List<String> options(Optional<String> query) {
    List<String> options = query.map(text -> List.of(text.split("&"))).orElse(List.of());
    require(
        options.stream().allMatch(option -> option.matches("(db|password)=.*")),
        "has other options than db and password");
    return options;
  }

  private static Optional<String> option(List<String> options, String start) {
    return options.stream()
        .filter(option -> option.startsWith(start))
        .findFirst()
        .flatMap(option -> given(option.substring(start.length())));
  }

  /** RFC 3986, 2.1. Unlike in a form, a plus sign stays one. */
  private static String decode(String text) {
    String[] parts = text.split("%", -1);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(parts[0].getBytes(UTF_8));
    for (int i = 1; i < parts.length; i++) {
      require(parts[i].matches("(?s)\\p{XDigit}{2}.*"), "has a % that is not written %25");
      bytes.write(HexFormat.fromHexDigits(parts[i], 0, 2));
      bytes.writeBytes(parts[i].substring(2).getBytes(UTF_8));
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.toByteArray())).toString();
    } catch (CharacterCodingException e) {
      throw invalid("has escapes that are no UTF-8");
    }
  }

  private static Optional<String> group(Matcher matcher, String name) {
    return Optional.ofNullable(matcher.group(name)).flatMap(Endpoint::given);
  }

  private static Optional<String> given(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  private static void require(boolean holds, String fault) {
    if (!holds) {
      throw invalid(fault);
    }
  }

  private static IllegalArgumentException invalid(String fault) {
    return new IllegalArgumentException("the URL " + fault + ": write " + FORM);
  }

  // ---------------------------------------------------------------- using

  /**
   * Returns {@code otherwise}, overridden by the user, password and TLS setting of this address. An
   * address never turns TLS off.
   */
  public Access access(Access otherwise) {
    return new Access(
        otherwise.certificates(),
        user.orElse(otherwise.user()),
        password.orElse(otherwise.password()),
        isEncrypted || otherwise.isEncrypted());
  }

  /** Applies {@link #access(Access)} for each address. A setting in one applies to all replicas. */
  public static Access access(List<Endpoint> all, Access otherwise) {
    Access result = otherwise;
    for (Endpoint one : all) {
      result = one.access(result);
    }
    return result;
  }

  /** The database that one of the addresses names, or 0. */
  public static int database(List<Endpoint> all) {
    return all.stream().flatMap(one -> one.database.stream()).findFirst().orElse(0);
  }

  /**
   * Checks that addresses do not contradict each other.
   *
   * @throws IllegalArgumentException if they name different users, passwords or databases
   */
  public static void requireAlike(List<Endpoint> all) {
    if (all.stream().flatMap(one -> one.user.stream()).distinct().count() > 1
        || all.stream().flatMap(one -> one.password.stream()).distinct().count() > 1
        || all.stream().flatMap(one -> one.database.stream()).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "the addresses name different users, passwords or databases: one holds for all replicas");
    }
  }

  /** {@code HOST:PORT}, with an IPv6 address in brackets. */
  public String hostAndPort() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** {@code HOST:PORT[/DATABASE]}, without the login. */
  @Override
  public String toString() {
    return hostAndPort() + database.map(number -> "/" + number).orElse("");
  }
}
