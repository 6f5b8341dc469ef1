package synod.server.general;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Glob;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;
import synod.server.call.Subcommands;
import synod.server.monitoring.ReplicaInfo;

/** {@code COMMAND}: tells clients what the table of commands says. */
public final class CommandCommands {
  private static final Reply NONE = Reply.array();

  private final CommandTable table;

  /** Libraries ask for it when they connect. The table is complete before the first request. */
  private @Nullable Reply infoOfAll;

  public CommandCommands(CommandTable table) {
    this.table = table;
  }

  public CommandSpec spec() {
    List<CommandSpec> below =
        List.of(
            CommandSpec.basic("count", 2, "The number of commands", this::commandCount),
            CommandSpec.basic(
                "list",
                -2,
                "[FILTERBY MODULE name|ACLCAT category|PATTERN pattern]: names of commands",
                this::commandList),
            CommandSpec.basic("getkeys", -3, "command...: its keys", this::commandKeys),
            CommandSpec.basic(
                "getkeysandflags",
                -3,
                "command...: its keys, and its use of each",
                this::keysAndFlags),
            CommandSpec.basic("info", -2, "The usage of commands", this::commandInfo),
            CommandSpec.basic("docs", -2, "Summaries of commands", this::commandDocs));
    return new CommandSpec(
        new Usage("command", -1, Kind.LOCAL, Keys.NONE, "The commands of this server")
            .in(Category.CONNECTION),
        this::commandInfo,
        Optional.of(new Subcommands("command", Category.CONNECTION, below)));
  }

  private void commandCount(Call call) {
    call.answer(new Reply.Int(table.all().size()));
  }

  private void commandList(Call call) {
    if (call.size() != 2 && (call.size() != 5 || !call.is(2, "FILTERBY"))) {
      throw CommandError.syntax();
    }
    call.answer(Reply.texts(table.names(call.size() == 2 ? usage -> true : filter(call))));
  }

  private static Predicate<Usage> filter(Call call) {
    String value = call.text(4).toLowerCase(Locale.ROOT);
    return switch (call.text(3).toUpperCase(Locale.ROOT)) {
      case "MODULE" -> usage -> false;
      case "ACLCAT" ->
          usage -> usage.rights().categories().stream().anyMatch(each -> each.text().equals(value));
      case "PATTERN" -> {
        Glob pattern = new Glob(Bytes.utf8(value));
        yield usage -> pattern.matches(Bytes.utf8(usage.name()));
      }
      default -> throw CommandError.syntax();
    };
  }

  private void commandKeys(Call call) {
    List<Bytes> arguments = call.from(2);
    List<Bytes> keys = usageWithKeys(arguments).keys().of(new Arguments(arguments));
    call.answer(new Reply.Array(keys.stream().<Reply>map(Reply.Bulk::new).toList()));
  }

  /** The table does not say how a key is changed, so every change is an update. */
  private void keysAndFlags(Call call) {
    Arguments arguments = new Arguments(call.from(2));
    Usage usage = usageWithKeys(arguments.all());
    List<Reply> found = new ArrayList<>();
    for (Bytes key : usage.keys().of(arguments)) {
      Set<KeyAccess> access = usage.rights().keys().at(found.size(), arguments);
      List<Reply> flags = new ArrayList<>();
      flags.add(new Reply.Simple(access.contains(KeyAccess.WRITE) ? "RW" : "RO"));
      access.forEach(
          each -> flags.add(new Reply.Simple(each == KeyAccess.READ ? "access" : "update")));
      found.add(Reply.array(new Reply.Bulk(key), new Reply.Members(flags)));
    }
    call.answer(new Reply.Array(found));
  }

  private Usage usageWithKeys(List<Bytes> arguments) {
    Usage usage =
        table
            .find(arguments.get(0))
            .orElseThrow(() -> CommandError.of("Invalid command specified"))
            .resolve(arguments)
            .usage();
    if (usage.keys() == Keys.NONE) {
      throw CommandError.of("The command has no key arguments");
    }
    if (!usage.accepts(arguments.size())) {
      throw CommandError.of("Invalid number of arguments specified for command");
    }
    return usage;
  }

  private void commandInfo(Call call) {
    if (call.size() > 2) {
      call.answer(infoOfNamed(call));
    } else {
      infoOfAll = infoOfAll == null ? infoOfNamed(call) : infoOfAll;
      call.answer(infoOfAll);
    }
  }

  private Reply infoOfNamed(Call call) {
    Map<String, CommandSpec> all = table.withSubcommands();
    List<Reply> found = new ArrayList<>();
    for (String name : named(call)) {
      found.add(all.containsKey(name) ? infoOf(name, all.get(name)) : Reply.NIL);
    }
    return new Reply.Array(found);
  }

  /** A request without names means all commands. */
  private List<String> named(Call call) {
    return call.size() <= 2
        ? table.all().stream().map(spec -> spec.usage().name()).toList()
        : call.from(2).stream().map(name -> Arguments.lowerCase(name).utf8()).toList();
  }

  /** The ten fields of Redis 7. There are no tips and no specifications of keys. */
  private static Reply infoOf(String name, CommandSpec spec) {
    Usage usage = spec.usage();
    List<Reply> below =
        spec.below().stream().map(each -> infoOf(name + "|" + each.usage().name(), each)).toList();
    return Reply.array(
        Reply.text(name),
        new Reply.Int(usage.arity()),
        flags(usage),
        new Reply.Int(usage.keys().first()),
        new Reply.Int(usage.keys().last()),
        new Reply.Int(usage.keys().step()),
        categories(usage),
        NONE,
        NONE,
        new Reply.Array(below));
  }

  private static Reply flags(Usage usage) {
    List<Reply> flags = new ArrayList<>(List.of(new Reply.Simple(usage.kind().flag())));
    for (Category category : List.of(Category.ADMIN, Category.PUBSUB, Category.BLOCKING)) {
      if (usage.isIn(category)) {
        flags.add(new Reply.Simple(category.text()));
      }
    }
    if (usage.kind() == Kind.ADD) {
      flags.add(new Reply.Simple("denyoom"));
    }
    if (usage.keys().areMovable()) {
      flags.add(new Reply.Simple("movablekeys"));
    }
    return new Reply.Array(flags);
  }

  private static Reply categories(Usage usage) {
    return new Reply.Members(
        usage.rights().categories().stream()
            .<Reply>map(category -> new Reply.Simple("@" + category.text()))
            .toList());
  }

  private void commandDocs(Call call) {
    List<Reply> docs = new ArrayList<>();
    for (String name : named(call)) {
      table.find(Bytes.utf8(name)).ifPresent(spec -> addDocs(docs, spec.usage()));
    }
    call.answer(new Reply.Pairs(docs));
  }

  private static void addDocs(List<Reply> docs, Usage usage) {
    docs.add(Reply.text(usage.name()));
    docs.add(
        new Reply.Pairs(
            List.of(
                Reply.text("summary"), Reply.text(usage.summary()),
                Reply.text("since"), Reply.text(ReplicaInfo.SYNOD_VERSION),
                Reply.text("group"), Reply.text(usage.kind().name().toLowerCase(Locale.ROOT)))));
  }
}
