package synod.server.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.acl.Selector;
import synod.acl.User;
import synod.acl.UserRules;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.paxos.ReplicaId;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;
import synod.server.call.Outcomes;
import synod.server.call.StoreEvents;
import synod.server.call.Subcommands;
import synod.store.log.Answer;
import synod.store.log.Command;

/**
 * {@code ACL}: users as Redis has them. {@code SETUSER} computes the new rules here, and replaces
 * the old ones in the state if they are still the same. Otherwise it retries.
 */
public final class AclCommands {
  private static final Answer CHANGED = new Answer.Replied(Reply.of(true));

  /** Reached only if other clients change the same user this often meanwhile. */
  private static final int MAX_TRIES = 20;

  private static final int MAX_BITS = 4096;
  private static final int DEFAULT_BITS = 256;
  private static final int DEFAULT_ENTRIES = 10;

  private final ReplicatedStore replica;
  private final StoreEvents events;
  private final AccessControl access;
  private final Logins logins;
  private final Passwords passwords;
  private final CommandTable table;

  public AclCommands(
      ReplicatedStore replica,
      StoreEvents events,
      AccessControl access,
      Logins logins,
      CommandTable table) {
    this.replica = replica;
    this.events = events;
    this.access = access;
    this.logins = logins;
    this.passwords = logins.passwords();
    this.table = table;
  }

  public List<CommandSpec> specs() {
    Subcommands acl =
        new Subcommands(
            "acl",
            Category.SLOW,
            List.of(
                CommandSpec.exclusive(
                        "setuser", -3, "user [rule...]: makes or changes a user", this::setUser)
                    .with(Trait.AUDITED)
                    .in(Category.ADMIN),
                CommandSpec.exclusive("deluser", -3, "user...: deletes users", this::deleteUsers)
                    .with(Trait.AUDITED)
                    .in(Category.ADMIN),
                CommandSpec.admin("getuser", 3, "user: its rules", this::getUser),
                CommandSpec.admin("list", 2, "All users with their rules", this::list),
                CommandSpec.admin("users", 2, "The names of all users", this::users),
                CommandSpec.local("whoami", 2, "The user of this connection", AclCommands::whoAmI)
                    .in(Category.SLOW),
                CommandSpec.local("cat", -2, "[category]: its commands, or all", this::categories)
                    .in(Category.SLOW),
                CommandSpec.admin(
                        "log", -2, "[count|RESET]: refused log-ins and commands", this::log)
                    .with(Trait.AUDITED)
                    .onlyAsksIf(arguments -> !isReset(arguments)),
                CommandSpec.local("genpass", -2, "[bits]: a new password", this::newPassword)
                    .in(Category.SLOW),
                CommandSpec.admin(
                    "dryrun", -4, "user command...: whether it may run it", this::dryRun)));
    return List.of(acl.spec("Users and their rights").with(Trait.HAS_SECRETS));
  }

  private static boolean isReset(List<Bytes> arguments) {
    return arguments.size() == 3 && arguments.get(2).utf8().equalsIgnoreCase("RESET");
  }

  // ---------------------------------------------------------------- changes

  private void setUser(Call call) {
    String name = call.text(2);
    if (name.chars().anyMatch(each -> each <= ' ')) {
      throw CommandError.of("Usernames can't contain spaces or null characters");
    }
    withNewestUsers(call, () -> setUser(call, name, 1));
  }

  private void setUser(Call call, String name, int attempt) {
    List<ReplicaId> unproven = replica.unprovenMembers();
    if (!unproven.isEmpty()) {
      call.answer(wouldCutOff(unproven));
      return;
    }
    Optional<Bytes> before = access.users().stored(name);
    Set<String> commands = table.withSubcommands().keySet();
    List<Bytes> rules = UserRules.withWholeSelectors(call.from(3));
    User user = toChange(name, rules);
    logins.hash(
        call,
        () -> access.users().toStore(withRules(user, rules, commands)),
        changed -> {
          String stored = changed.withGeneration(generationAfter(user)).stored();
          Optional<Bytes> after = Optional.of(Bytes.utf8(stored));
          replace(call, new Command.ChangeUser(Bytes.utf8(name), before, after), attempt);
        });
  }

  /**
   * A rule that adds or removes one password finds the configured one among the others, as in
   * Redis. Other rules leave that password to the settings.
   */
  private User toChange(String name, List<Bytes> rules) {
    User stored = access.users().asStored(name);
    return name.equals(User.DEFAULT) && rules.stream().anyMatch(Passwords::isAboutOne)
        ? access.users().withConfiguredPassword(stored)
        : stored;
  }

  /** Without a quorum, no command could delete the user again. */
  private static Reply wouldCutOff(List<ReplicaId> unproven) {
    return Reply.error(
        "a user or a password would cut the links to replica "
            + unproven.stream().map(ReplicaId::toString).collect(Collectors.joining(", "))
            + ", since the replicas cannot read each other's data directories. First set"
            + " tls.certificates at all replicas, or run them as one system user that sees all"
            + " data directories");
  }

  /**
   * A user that is missing or off has no connections, so it can begin a new generation. The applied
   * slot serves as its number, because it exceeds all earlier ones.
   */
  private long generationAfter(User before) {
    return before.login().isOn() ? before.generation() : replica.applied();
  }

  /** Hashes the passwords among the rules. */
  private User withRules(User before, List<Bytes> rules, Set<String> commands) {
    User user = before;
    for (Bytes rule : rules) {
      for (String sealed : passwords.seal(rule, user.login().passwords())) {
        user = user.with(sealed, commands);
      }
    }
    return user;
  }

  private void replace(Call call, Command.ChangeUser change, int attempt) {
    change(
        call,
        change,
        isDone -> {
          if (isDone) {
            call.answer(Reply.OK);
          } else if (attempt < MAX_TRIES) {
            withNewestUsers(call, () -> setUser(call, call.text(2), attempt + 1));
          } else {
            call.answer(new Reply.Failure("TRYAGAIN others change this user all the time"));
          }
        });
  }

  private void deleteUsers(Call call) {
    List<String> names = call.textsFrom(2);
    if (names.contains(User.DEFAULT)) {
      throw CommandError.of("The 'default' user cannot be removed");
    }
    withNewestUsers(call, () -> deleteUsers(call, names, 0));
  }

  private void deleteUsers(Call call, List<String> names, int deleted) {
    if (names.isEmpty()) {
      call.answer(new Reply.Int(deleted));
      return;
    }
    List<String> others = names.subList(1, names.size());
    Optional<Bytes> before = access.users().stored(names.get(0));
    if (before.isEmpty()) {
      deleteUsers(call, others, deleted);
    } else {
      change(
          call,
          new Command.ChangeUser(Bytes.utf8(names.get(0)), before, Optional.empty()),
          isDone -> deleteUsers(call, others, isDone ? deleted + 1 : deleted));
    }
  }

  /** Runs work once this replica knows all earlier changes, unless they forbid it. */
  private void withNewestUsers(Call call, Runnable work) {
    User admitted = call.client().user().orElseThrow(Client::notLoggedIn);
    Runnable checked =
        () -> access.refusalOfBegun(call, admitted).ifPresentOrElse(call::answer, work);
    replica.read(events.after(Outcomes.ifDone(call, done -> checked.run())));
  }

  private void change(Call call, Command.ChangeUser change, Consumer<Boolean> then) {
    replica.write(
        change,
        events.after(Outcomes.ifDone(call, done -> then.accept(done.answer().equals(CHANGED)))));
  }

  // ---------------------------------------------------------------- users

  private void getUser(Call call) {
    Optional<User> found = access.users().find(call.text(2), false);
    call.answer(found.map(AclCommands::describe).orElse(Reply.NIL));
  }

  private static Reply describe(User user) {
    List<Reply> fields = new ArrayList<>();
    fields.add(Reply.text("flags"));
    fields.add(new Reply.Members(user.flags().stream().map(Reply::text).toList()));
    fields.add(Reply.text("passwords"));
    fields.add(Reply.texts(user.login().passwords()));
    fields.addAll(describe(user.rights().main()));
    fields.add(Reply.text("selectors"));
    fields.add(
        new Reply.Array(
            user.rights().others().stream()
                .<Reply>map(selector -> new Reply.Pairs(describe(selector)))
                .toList()));
    return new Reply.Pairs(fields);
  }

  /**
   * Some clients of Redis find the fields by their position, so the field that Valkey adds appears
   * only if needed.
   */
  private static List<Reply> describe(Selector selector) {
    List<String> fields = new ArrayList<>(List.of("commands", selector.commandRules()));
    fields.addAll(List.of("keys", selector.keyRules(), "channels", selector.channelRules()));
    if (!selector.databaseRules().isEmpty()) {
      fields.addAll(List.of("databases", selector.databaseRules()));
    }
    return fields.stream().map(Reply::text).toList();
  }

  private void list(Call call) {
    List<String> lines = new ArrayList<>();
    access.users().all().forEach((name, user) -> lines.add("user " + name + " " + user.rules()));
    call.answer(Reply.texts(lines));
  }

  private void users(Call call) {
    call.answer(Reply.texts(List.copyOf(access.users().all().keySet())));
  }

  private static void whoAmI(Call call) {
    call.answer(call.client().user().map(user -> Reply.text(user.name())).orElse(Reply.NIL));
  }

  // ---------------------------------------------------------------- help for operators

  private void categories(Call call) {
    if (call.size() == 2) {
      call.answer(Reply.texts(Stream.of(Category.values()).map(Category::text).toList()));
      return;
    }
    Category wanted =
        Category.find(call.text(2).toLowerCase(Locale.ROOT))
            .orElseThrow(() -> CommandError.of("Unknown category '" + call.quoted(2) + "'"));
    call.answer(Reply.texts(table.names(usage -> usage.isIn(wanted))));
  }

  private void log(Call call) {
    if (isReset(call.arguments())) {
      access.log().clear();
      call.answer(Reply.OK);
    } else {
      long count = call.size() == 2 ? DEFAULT_ENTRIES : call.integer(2);
      call.answer(access.log().latest((int) Math.max(0, Math.min(count, Integer.MAX_VALUE))));
    }
  }

  private void newPassword(Call call) {
    long bits = call.size() == 2 ? DEFAULT_BITS : call.integer(2);
    if (bits < 1 || bits > MAX_BITS) {
      throw CommandError.of(
          "ACL GENPASS argument must be the number of bits for the output password, a positive"
              + " number up to 4096");
    }
    call.answer(Reply.text(passwords.generate((int) bits)));
  }

  private void dryRun(Call call) {
    List<Bytes> arguments = call.from(3);
    User user =
        access
            .users()
            .find(call.text(2), false)
            .orElseThrow(() -> CommandError.of("User '" + call.quoted(2) + "' not found"));
    CommandSpec spec =
        table
            .find(arguments.get(0))
            .filter(
                found -> arguments.size() == 1 || found.resolve(arguments).subcommands().isEmpty())
            .orElseThrow(() -> CommandError.of("Command '" + call.quoted(3) + "' not found"));
    CommandSpec resolved = spec.resolve(arguments);
    if (!resolved.usage().accepts(arguments.size())) {
      throw CommandError.of("wrong number of arguments for '" + resolved.name() + "' command");
    }
    call.answer(
        access
            .check(user, spec, arguments, call.database())
            .map(denial -> Reply.text(denial.details()))
            .orElse(Reply.OK));
  }
}
