package synod.server.recorder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandLimits;
import synod.commands.HeldPops;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.legacy.OldEncoding;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.ScriptGrant;

/** Makes commands of the log from the words of scripts and templates. */
final class Requests {
  /** A result shows its work only above 10,000 steps. This request lifts a transaction there. */
  private static final List<Bytes> PADDING =
      Stream.of("eval", "for i=1,10000 do end", "0").map(Bytes::utf8).toList();

  /** Wraps a blocking command whose deadline no log reaches. */
  private static final List<Bytes> TAKE =
      Stream.of("synod", "take", "99999999999999", "1").map(Bytes::utf8).toList();

  private static final Pattern REPEATED_TEXT = Pattern.compile("<([^<>]*)\\*(\\d+)>");
  private static final Pattern REPEATED_WORDS = Pattern.compile("(\\d+)\\*(.+)");

  private Requests() {}

  /** Expands the repetitions and {@code @last}: see {@code recorder/README.txt}. */
  static List<Bytes> arguments(List<String> words, Bytes last) {
    List<Bytes> arguments = new ArrayList<>();
    for (String word : words) {
      Matcher many = REPEATED_WORDS.matcher(word);
      if (many.matches()) {
        for (int i = 1; i <= Integer.parseInt(many.group(1)); i++) {
          for (String part : many.group(2).split(",", -1)) {
            arguments.add(argument(part.replace("%", Integer.toString(i))));
          }
        }
      } else {
        arguments.add(word.equals("@last") ? last : argument(word));
      }
    }
    return arguments;
  }

  private static Bytes argument(String word) {
    String text =
        REPEATED_TEXT
            .matcher(word)
            .replaceAll(found ->
                Matcher.quoteReplacement(found.group(1).repeat(Integer.parseInt(found.group(2)))));
    return Bytes.of(text.getBytes(ISO_8859_1));
  }

  /** The last string among the answers, or else the one before them. */
  static Bytes lastString(List<Answer> answers, Bytes before) {
    Bytes last = before;
    for (Answer answer : answers) {
      if (answer instanceof Answer.Replied replied && replied.reply() instanceof Reply.Bulk bulk) {
        last = bulk.bytes();
      }
    }
    return last;
  }

  /** A call as the versions of a level have encoded it. */
  static Command call(List<Bytes> arguments, CallLimits limits, int level) {
    Command call = new Command.Call(arguments, limits);
    return level > Level.FIRST
        ? call
        : OldEncoding.of(arguments, limits.maxValueBytes())
            .<Command>map(Command.OldCall::new)
            .orElse(call);
  }

  /** A transaction whose result tells the exact work of its calls. */
  static Command measured(List<List<Bytes>> calls, CallLimits limits) {
    List<List<Bytes>> all = new ArrayList<>(calls);
    all.add(PADDING);
    return new Command.Transaction(List.of(), all, limits);
  }

  /** Takes the number of the pop, {@code return} or {@code drop}, and a blocking command. */
  static Command take(List<Bytes> words, CallLimits limits) {
    List<Bytes> call = new ArrayList<>(TAKE);
    call.addAll(words.subList(2, words.size()));
    return new Command.OfPops.Take(
        Long.parseLong(words.get(0).utf8()),
        HeldPops.Orphans.valueOf(words.get(1).utf8().toUpperCase(Locale.ROOT)),
        new Command.Call(call, limits));
  }

  /** Takes one order of the line {@code clients}: see {@code recorder/README.txt}. */
  static Command ofClients(List<Bytes> words) {
    return switch (words.getFirst().utf8()) {
      case "pause", "notice" ->
          new Command.OfClients.Pause(
              Long.parseLong(words.get(1).utf8()),
              words.get(2).utf8().equals("write"),
              words.getFirst().utf8().equals("pause"));
      case "unpause" -> new Command.OfClients.Unpause();
      case "kill" -> new Command.OfClients.Kill(new ReplicaId(1), words, 0);
      default -> throw new IllegalArgumentException("no order for clients: " + words);
    };
  }

  /** Takes the arguments of the line {@code grant}: see {@code recorder/README.txt}. */
  static Optional<ScriptGrant> grant(String... words) {
    return switch (words[0]) {
      case "none" -> Optional.empty();
      case "initial" -> Optional.of(ScriptGrant.initial(Long.parseLong(words[1])));
      case "seeded" ->
          Optional.of(
              ScriptGrant.INITIAL.with(
                  new ScriptGrant.Terms(Long.parseLong(words[1]), Long.parseLong(words[2]))));
      case "answer" ->
          Optional.of(ScriptGrant.answered(new Answer.Replied(new Reply.Bulk(argument(words[1])))));
      default -> Optional.of(ScriptGrant.of(Long.parseLong(words[0]), Long.parseLong(words[1])));
    };
  }

  static List<Long> numbers(List<Bytes> words) {
    return words.stream().map(word -> Long.valueOf(word.utf8())).toList();
  }

  /** Announces these settings, and the defaults of the others. */
  static Command announce(int replica, Map<String, Long> settings) {
    CommandLimits usual = CommandLimits.DEFAULTS;
    CommandLimits limits =
        new CommandLimits(
            settings.getOrDefault("steps", usual.maxSteps()),
            settings.getOrDefault("reply", usual.maxReply()),
            settings.getOrDefault("memory", usual.maxMemory()),
            settings.getOrDefault("code", usual.maxCode()),
            settings.getOrDefault("answer", usual.maxAnswer()));
    long state = settings.getOrDefault("state", 1L << 30);
    long heap = settings.getOrDefault("heap", 1L << 32);
    return new Command.Announce(
        new ReplicaId(replica), new Command.Capacity(state, heap, 64 << 20, limits));
  }
}
