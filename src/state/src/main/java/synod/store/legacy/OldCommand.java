package synod.store.legacy;

import java.util.List;
import synod.base.Bytes;
import synod.store.encoding.ByteWriter;

/**
 * A command that had a code of its own. {@link OldCommands} has the layouts.
 *
 * @param fields the bytes after the code
 * @param arguments the name and the arguments of the command that means the same
 * @param maxValueBytes longer values are refused
 * @param form how a session keeps the answer
 */
public record OldCommand(
    int code, Bytes fields, List<Bytes> arguments, int maxValueBytes, OldAnswer form) {
  static final int APPEND = 6;

  /** Whether the fields contain a limit. */
  public boolean hasLimits() {
    return code == APPEND;
  }

  /** Returns the same command with 0 in the place of its limit, if it has one. */
  public OldCommand withoutLimits() {
    if (!hasLimits()) {
      return this;
    }
    Bytes key = arguments.get(1);
    Bytes suffix = arguments.get(2);
    int size = ByteWriter.bytesSize(key) + ByteWriter.bytesSize(suffix) + 1;
    Bytes unlimited = new ByteWriter(size).bytes(key).bytes(suffix).varint(0).done();
    return new OldCommand(code, unlimited, arguments, maxValueBytes, form);
  }
}
