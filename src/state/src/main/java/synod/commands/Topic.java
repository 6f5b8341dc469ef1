package synod.commands;

import java.util.function.ObjLongConsumer;
import synod.base.Bytes;

/** What a client subscribes to. Topics of different kinds are unrelated, whatever their names. */
public record Topic(Kind kind, Bytes name) {
  public enum Kind {
    CHANNEL(0),
    PATTERN(1),
    /** A channel of sharded messages. No pattern matches it. */
    SHARD(2);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    /** Its position in this list. The log and the state hold it. */
    public int code() {
      return code;
    }
  }

  /** The subscribers of all replicas, as the log knows them. */
  public interface Subscribers {
    long count(Topic topic);

    /** Visits the name and the subscribers of each topic, once for each replica that has some. */
    void forEach(Kind kind, ObjLongConsumer<Bytes> visitor);

    /** The subscribers of all patterns that match a channel. */
    long ofPatterns(Bytes channel);
  }
}
