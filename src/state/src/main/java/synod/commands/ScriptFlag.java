package synod.commands;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a script or a function declares about itself ("Redis Lua API reference", Script flags). */
public enum ScriptFlag {
  NO_WRITES,
  ALLOW_OOM,
  // Synod has no stale replicas and no shards, so the others have no effect.
  ALLOW_STALE,
  NO_CLUSTER,
  ALLOW_CROSS_SLOT_KEYS;

  private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

  public String text() {
    return text;
  }

  public static Optional<ScriptFlag> find(String text) {
    return Arrays.stream(values()).filter(flag -> flag.text.equals(text)).findFirst();
  }
}
