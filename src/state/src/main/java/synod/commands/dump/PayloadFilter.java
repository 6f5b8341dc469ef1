package synod.commands.dump;

import synod.commands.CommandError;

/** Sees the parts of a value while it is read, and may refuse it with a {@link CommandError}. */
public interface PayloadFilter {
  PayloadFilter NONE = new PayloadFilter() {};

  /** Before the value. From 22 on, Redis and Valkey give the same numbers to different types. */
  default void checkType(int type, boolean isOfValkey) {}

  /** Redis up to 7.0.0 has saved streams whose length is not the number of their entries. */
  default void checkLength(long stated, long entries) {}

  /** Before a list that only the streams of Redis 8.6 and later have. */
  default void checkNewerList(String items, long length) {}
}
