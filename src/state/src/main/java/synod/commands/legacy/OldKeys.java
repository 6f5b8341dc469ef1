package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.commands.types.KeyCommands;
import synod.commands.types.PutCommands;
import synod.commands.usage.RedisCommand;

/** The commands on keys of any type, and those without a key. */
final class OldKeys {
  static final List<Difference> ALL =
      List.of(
          below(Level.COUNTED_VERSIONS, "synod cas")
              .runs((arguments, database) ->
                  PutCommands.setIfVersion(arguments.integer(3), arguments, database)),
          below(Level.COUNTED_VERSIONS, "synod fence")
              .checks((arguments, database) -> arguments.integer(2)),
          below(Level.DRAFTS, "object encoding").wraps(OldKeys::encodingOfCopy),
          below(Level.DATABASES, "select").runs(OldKeys::select),
          below(Level.SUBSCRIBERS, "publish").runs(OldKeys::publish),
          below(Level.EDGE_CASES, "ping").translates(request -> Translations.first(2, request)),
          below(Level.EDGE_CASES, "memory usage")
              .translates(request -> Translations.first(3, request)),
          below(Level.ARGUMENTS, "randomkey").runs(OldKeys::randomKey));

  private OldKeys() {}

  /** It pays for a copy of a string, even of one that is too long for a number. */
  private static RedisCommand.Function encodingOfCopy(RedisCommand.Function later) {
    return (arguments, database) -> {
      Database.Key key = database.key(arguments.get(2));
      return key.type().equals(Optional.of(Database.DataType.STRING))
          ? Reply.text(Decimal.parse(key.string().orElseThrow()).isPresent() ? "int" : "raw")
          : later.run(arguments, database);
    };
  }

  private static Reply select(Arguments arguments, Database database) {
    return arguments.integer(1) == 0 ? Reply.OK : Reply.error("DB index is out of range");
  }

  /** The state knows no subscribers. */
  private static Reply publish(Arguments arguments, Database database) {
    database.publish(new Topic(Topic.Kind.CHANNEL, arguments.get(1)), arguments.get(2));
    return new Reply.Int(0);
  }

  /** Keys that begin alike are all after the same places. */
  private static Reply randomKey(Arguments arguments, Database database) {
    byte[] place = new byte[4];
    for (int i = 0; i < place.length; i++) {
      place[i] = (byte) database.random(1 << Byte.SIZE);
    }
    return KeyCommands.keyFrom(Bytes.of(place), database);
  }
}
