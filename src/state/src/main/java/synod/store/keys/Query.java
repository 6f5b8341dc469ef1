package synod.store.keys;

import java.util.List;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;

/** A request that reads one state outside the log: a command, or a transaction of such commands. */
public sealed interface Query
    permits Query.Single, Query.Transaction, Query.ListingFor, PrefixEntries {
  static Query of(List<Bytes> arguments) {
    return new Single(new Arguments(arguments));
  }

  /** Creates a transaction. Its commands must exist, be read-only, and run no script. */
  static Query ofTransaction(List<List<Bytes>> calls) {
    return new Transaction(calls.stream().map(call -> new Single(new Arguments(call))).toList());
  }

  List<Single> commands();

  /** Runs the query. An error is returned as a reply. */
  Reply run(Keyspace keys);

  /** Returns the total number of arguments in the query's commands. */
  int size();

  /** Returns the keys that the query's commands name in their arguments. */
  List<Bytes> keys();

  default boolean runsScript() {
    return this instanceof Single single && single.usage().has(Trait.RUNS_SCRIPT);
  }

  record Single(Arguments arguments) implements Query {
    public Usage usage() {
      return RedisCommands.find(arguments).orElseThrow().usage();
    }

    @Override
    public List<Single> commands() {
      return List.of(this);
    }

    @Override
    public Reply run(Keyspace keys) {
      return Calls.read(arguments, keys);
    }

    @Override
    public int size() {
      return arguments.size();
    }

    @Override
    public List<Bytes> keys() {
      return usage().keys().of(arguments);
    }
  }

  /** A listing that a replica runs for another command, whose rights decide what it shows. */
  record ListingFor(Usage command, Query listing) implements Query {
    @Override
    public Reply run(Keyspace keys) {
      keys.rights().standFor(command);
      return listing.run(keys);
    }

    @Override
    public List<Single> commands() {
      return listing.commands();
    }

    @Override
    public int size() {
      return listing.size();
    }

    @Override
    public List<Bytes> keys() {
      return listing.keys();
    }
  }

  record Transaction(List<Single> commands) implements Query {
    @Override
    public Reply run(Keyspace keys) {
      return TransactionReplies.of(commands, keys);
    }

    @Override
    public int size() {
      return commands.stream().mapToInt(Single::size).sum();
    }

    @Override
    public List<Bytes> keys() {
      return commands.stream().flatMap(command -> command.keys().stream()).toList();
    }
  }
}
