package synod.commands;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.Database.DataType;
import synod.commands.Database.Items.End;

/** The elements that one blocking pop has removed from a key, in the order of their removal. */
public sealed interface Popped {
  Bytes key();

  /** That of the key. */
  DataType type();

  int count();

  /** The same elements of another key. */
  Popped of(Bytes otherKey);

  /** Adds the elements to the key where they were. It must be missing, or have the type. */
  void putBack(Database.Key target);

  /** The name of the command that does the same, and of its keyspace notification. */
  String commandName();

  /** That command with its arguments. */
  List<Bytes> command();

  /** Items from one end of a list. */
  record OfList(Bytes key, End end, List<Bytes> items) implements Popped {
    @Override
    public DataType type() {
      return DataType.LIST;
    }

    @Override
    public int count() {
      return items.size();
    }

    @Override
    public Popped of(Bytes otherKey) {
      return new OfList(otherKey, end, items);
    }

    @Override
    public void putBack(Database.Key target) {
      Database.Items list = target.items();
      for (int i = items.size() - 1; i >= 0; i--) {
        list.add(end, items.get(i));
      }
    }

    @Override
    public String commandName() {
      return end == End.FIRST ? "lpush" : "rpush";
    }

    @Override
    public List<Bytes> command() {
      List<Bytes> command = new ArrayList<>(List.of(Bytes.utf8(commandName()), key));
      for (int i = items.size() - 1; i >= 0; i--) {
        command.add(items.get(i));
      }
      return command;
    }
  }

  /** Members of a sorted set. One that was added again meanwhile keeps its new score. */
  record OfSortedSet(Bytes key, List<Member> members) implements Popped {
    public record Member(Bytes name, double score) {}

    @Override
    public DataType type() {
      return DataType.SORTED_SET;
    }

    @Override
    public int count() {
      return members.size();
    }

    @Override
    public Popped of(Bytes otherKey) {
      return new OfSortedSet(otherKey, members);
    }

    @Override
    public void putBack(Database.Key target) {
      Database.SortedSet set = target.sortedSet();
      for (Member member : members) {
        if (set.score(member.name()).isEmpty()) {
          set.put(member.name(), member.score());
        }
      }
    }

    @Override
    public String commandName() {
      return "zadd";
    }

    @Override
    public List<Bytes> command() {
      List<Bytes> command =
          new ArrayList<>(List.of(Bytes.utf8(commandName()), key, Bytes.utf8("nx")));
      for (Member member : members) {
        command.add(Bytes.utf8(Reals.text(member.score())));
        command.add(member.name());
      }
      return command;
    }
  }
}
