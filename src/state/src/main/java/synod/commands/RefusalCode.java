package synod.commands;

import static synod.commands.CommandLimits.CODE;
import static synod.commands.CommandLimits.MEMORY;
import static synod.commands.CommandLimits.REPLY;
import static synod.commands.CommandLimits.STEPS;

/**
 * The codes of a {@link Refusal}, each with its sentence and the setting that gives its limit. In a
 * sentence, {@code %s} stands for the next field, and {@code %b} for one that counts bytes.
 *
 * <p>The name of a code, the first word of its sentence, and its fields are part of the level. The
 * rest is not, but the levels up to 8 have stored it: a new wording must leave theirs as it is.
 */
public enum RefusalCode {
  // The limits of a request.
  LONG_KEY("ERR key of %s bytes, at most %s are taken", "clients.max-key"),
  LONG_ARGUMENT("ERR argument of %s bytes, at most %s are stored", "clients.max-value"),
  LONG_REQUEST("ERR request of more than %s bytes, send it in parts", "links.max-message"),
  MANY_ARGUMENTS("ERR request of %s arguments, at most %s are taken", "clients.max-arguments"),
  LONG_GROUP_NAME("ERR the name of a group or consumer has at most %s bytes", "clients.max-key"),

  // Replies.
  LARGE_REPLY(
      "ERR the reply is larger than %b: ask for less at once, or use a SCAN command", REPLY),
  LARGE_ENTRIES("ERR the reply is larger than %b: give a smaller count", REPLY),
  MANY_CONSUMERS(
      "ERR the reply is larger than %b: it lists too many groups or consumers, delete unused ones",
      REPLY),
  LARGE_VALUES("ERR the values are larger than %b: ask for fewer at once", REPLY),
  LARGE_ENTRY("ERR the fields and values of an entry are larger than %b", REPLY),
  MANY_MEMBERS("ERR value is out of range: at most %s members at once", REPLY),
  TRANSACTION_REPLIES("ERR the replies are larger than %b, so nothing has changed", REPLY),
  SCRIPT_REPLY("ERR the script's reply is larger than %b, so nothing has changed", REPLY),

  // Work.
  COMMAND_STEPS("ERR the command needs more than %s steps: do it in parts", STEPS),
  TRANSACTION_STEPS("ERR the transaction does too much at once, so nothing has changed", STEPS),
  SCRIPT_STEPS(
      "ERR the script ran too many steps, so nothing has changed: do less at once, script: %s",
      STEPS),
  REGISTRATION_STEPS("ERR Error registering functions: ERR the script ran too many steps", STEPS),
  LONG_SCRIPT("ERR the script is too long to be compiled", ""),
  LONG_LIBRARY("ERR the library is too long to be compiled", STEPS),
  PATTERN_STEPS("ERR the pattern takes too long to match", STEPS),
  LONG_SEARCH("ERR the first %s items are searched, and the list is longer", STEPS),
  MANY_CLAIMS("ERR too much to claim at once: give fewer ids", STEPS),
  MANY_PENDING("ERR too many pending entries to search at once: give a smaller range", STEPS),
  PAYLOAD_STEPS("ERR the value is too large to be restored at once: copy it in parts", STEPS),

  // The memory of a command.
  COMMAND_MEMORY("ERR the command needs more than %b of memory: do it in parts", MEMORY),
  MANY_CHANGES(
      "ERR the command changes more than %b at once, so nothing has changed: do it in parts",
      MEMORY),
  SCRIPT_MEMORY(
      "ERR the script used too much memory, so nothing has changed: do less at once, script: %s",
      MEMORY),
  REGISTRATION_MEMORY(
      "ERR Error registering functions: ERR the script used too much memory", MEMORY),
  PAYLOAD_MEMORY("ERR the value is too large to be restored at once: copy it in parts", MEMORY),
  MANY_LIBRARIES(
      "ERR the compiled libraries would take more than %b: delete one with FUNCTION DELETE", CODE),

  // The memory of the replicas.
  SMALL_HEAP(
      "OOM the command needs more than the %s MiB of heap that are left, so nothing has changed:"
          + " do it in parts, or raise -Xmx",
      ""),
  FULL_SLOT(
      "TRYAGAIN the commands of this moment need too much memory, so this one has changed nothing",
      ""),
  MUCH_GROWTH(
      "OOM command not allowed when used memory > 'maxmemory': it adds too much, so nothing has"
          + " changed",
      ""),
  NO_NEW_CONSUMER("OOM used memory is far above 'maxmemory': a group gets no new consumer", ""),
  NO_MORE_PENDING(
      "OOM used memory is far above 'maxmemory': a consumer gets at most %s pending entries; XACK"
          + " some",
      ""),

  // The state of a database.
  IMPORTING(
      "IMPORTING database %s takes no writes until its import ends: 'status' in the console shows"
          + " how to finish it, and 'import --follow --abandon' ends it with the keys that it has",
      ""),

  // Payloads that Synod cannot store.
  UNKNOWN_KIND("ERR Bad data format: Synod has no %s", ""),
  NEWER_STREAM("ERR Bad data format: the stream has %s: copy it in parts", ""),

  // The errors of Redis, which scripts and clients may know by their words.
  NO_ROOM("OOM command not allowed when used memory > 'maxmemory'."),
  LONG_STRING("ERR string exceeds maximum allowed size (proto-max-bulk-len)"),
  DUMP_VERSION("ERR DUMP payload version or checksum are wrong"),
  BAD_FORMAT("ERR Bad data format");

  /** The option of Java that sets the heap. */
  public static final String HEAP = "-Xmx";

  final String sentence;

  /** Empty if no setting gives the limit. */
  final String setting;

  final boolean isOfRedis;

  RefusalCode(String sentence, String setting) {
    this.sentence = sentence;
    this.setting = setting;
    this.isOfRedis = false;
  }

  RefusalCode(String sentenceOfRedis) {
    this.sentence = sentenceOfRedis;
    this.setting = "";
    this.isOfRedis = true;
  }

  /** The end of the sentence that the levels up to 8 have not stored. */
  String advice() {
    return this == TRANSACTION_REPLIES
        ? ": send the commands without MULTI, as with pipeline(transaction=False) in redis-py"
        : "";
  }

  /** What an operator raises against this refusal: a setting, or {@link #HEAP}. Else empty. */
  public String limit() {
    return switch (this) {
      case SMALL_HEAP -> HEAP;
      case MUCH_GROWTH -> "store.max-memory";
      default -> setting;
    };
  }

  /** Takes one field for each placeholder. */
  public Refusal with(Object... fields) {
    return Refusal.of(this, fields);
  }

  public CommandError error(Object... fields) {
    return new CommandError(with(fields));
  }

  /** The sentence without its first word, for a replica that refuses a request by itself. */
  public String format() {
    return format(setting);
  }

  /** The same with another cause than the setting. */
  public String format(String cause) {
    return sentence.substring(sentence.indexOf(' ') + 1) + " (" + cause + ")";
  }

  /** What all its errors begin with. A client has nothing else: the protocol carries no code. */
  public String beginning() {
    int field = sentence.indexOf('%');
    return field < 0 ? sentence : sentence.substring(0, field);
  }
}
