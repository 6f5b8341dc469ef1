package synod.commands.dump;

/** An RDB file that cannot be read any further. */
public final class RdbError extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The cause. */
  public enum Kind {
    /** The first bytes are not those of an RDB file. */
    NO_RDB,
    /** The number is the code of a record whose length is unknown. */
    UNKNOWN_RECORD,
    /** The same in a version of the format that is newer than this reader. */
    NEWER_VERSION,
    TRUNCATED,
    MALFORMED,
    WRONG_CHECKSUM
  }

  private final Kind kind;
  private final long offset;

  RdbError(Kind kind, long offset, int number) {
    super(describe(kind, offset, number), null, false, false);
    this.kind = kind;
    this.offset = offset;
  }

  public Kind kind() {
    return kind;
  }

  /** How many bytes had been read. */
  public long offset() {
    return offset;
  }

  /** The text follows the name of the file. */
  private static String describe(Kind kind, long offset, int number) {
    return switch (kind) {
      case NO_RDB -> "is not an RDB file: it begins with neither REDIS nor VALKEY and a version";
      case NEWER_VERSION ->
          "has a newer format than Redis 8.12 and Valkey 9.1, and the record at byte "
              + (offset - 1)
              + " has the type "
              + number
              + ", which this version of Synod does not know";
      case UNKNOWN_RECORD ->
          "is damaged, or of another server than Redis and Valkey: the record at byte "
              + (offset - 1)
              + " has the unknown type "
              + number;
      case TRUNCATED -> "is truncated or damaged: it ends within its data, at byte " + offset;
      case MALFORMED -> "is damaged: the data before byte " + offset + " is malformed";
      case WRONG_CHECKSUM -> "is damaged: its checksum does not match its content";
    };
  }
}
