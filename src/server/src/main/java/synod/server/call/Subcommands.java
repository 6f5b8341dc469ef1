package synod.server.call;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;

/**
 * The subcommands of one command, such as {@code CLIENT LIST}. Each has a {@code HELP}. The arity
 * of a subcommand counts the parent's name.
 */
public final class Subcommands {
  private final String parent;
  private final CommandTable table = new CommandTable();

  /** {@code ofHelp} is the category of {@code HELP}. */
  public Subcommands(String parent, Category ofHelp, List<CommandSpec> specs) {
    this.parent = parent;
    add(specs);
    add(List.of(CommandSpec.local("help", 2, "Lists the subcommands", this::help).in(ofHelp)));
  }

  void add(List<CommandSpec> specs) {
    table.add(specs.stream().map(spec -> spec.named(parent + "|" + spec.usage().name())).toList());
  }

  CommandTable table() {
    return table;
  }

  public CommandSpec spec(String summary) {
    return new CommandSpec(
        new Usage(parent, -2, Kind.LOCAL, Keys.NONE, summary), this::execute, Optional.of(this));
  }

  Optional<CommandSpec> find(List<Bytes> arguments) {
    return arguments.size() > 1 ? table.find(arguments.get(1)) : Optional.empty();
  }

  private void execute(Call call) {
    refusal(call).ifPresentOrElse(call::answer, () -> call.command().handler().accept(call));
  }

  /** The error for an unknown subcommand, or for a wrong number of arguments. */
  Optional<Reply> refusal(Call call) {
    CommandSpec named = call.command();
    if (call.size() > 1 && named.subcommands().isPresent()) {
      String help = "Try " + parent.toUpperCase(Locale.ROOT) + " HELP.";
      return Optional.of(Reply.error("unknown subcommand '" + call.quoted(1) + "'. " + help));
    }
    return named.usage().accepts(call.size())
        ? Optional.empty()
        : Optional.of(named.usage().named(named.name()).wrongArity().reply());
  }

  private void help(Call call) {
    call.answer(
        Reply.texts(
            table.all().stream()
                .map(spec -> parent + " " + spec.usage().name() + " - " + spec.usage().summary())
                .toList()));
  }
}
