package synod.acl;

import java.util.Arrays;
import synod.base.Bytes;

/**
 * How a command of the log names its user: by the name, a space and the {@linkplain User#generation
 * generation}. A name has no space, and the generation 0 is left out.
 */
public final class UserId {
  /** The user {@code rescue} of a configuration file, which the state does not limit. */
  public static final Bytes RESCUE = Bytes.utf8("rescue 0");

  private UserId() {}

  public static Bytes of(User user) {
    return Bytes.utf8(user.generation() == 0 ? user.name() : user.name() + " " + user.generation());
  }

  public static Bytes name(Bytes id) {
    byte[] bytes = id.array();
    for (int i = 0; i < id.size(); i++) {
      if (bytes[i] == ' ') {
        return Bytes.of(Arrays.copyOf(bytes, i));
      }
    }
    return id;
  }
}
