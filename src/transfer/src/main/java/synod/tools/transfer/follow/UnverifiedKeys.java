package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import synod.tools.transfer.follow.CommandStream.Received;
import synod.tools.transfer.follow.DatabaseMapping.SourceKey;
import synod.tools.transfer.follow.Translator.Effect;
import synod.tools.transfer.follow.Translator.Rest;

/**
 * What is not known to be equal on both sides. A key that was equal stays so while the store
 * applies its changes. So the programs wait only for these keys, however many others there are.
 *
 * <p>The notes of the import have the doubted keys, and {@link #COMPARED} once all others were
 * equal. If there is no room for a doubt, all keys are compared again.
 */
final class UnverifiedKeys {
  /** The note with the number of keys in the last pass over all of them. */
  static final String COMPARED = ImportState.ABOUT + "compared";

  /** Before the database and the name of a doubted key. */
  static final String NOTE = "?";

  private static final int MAX_KEYS = 8192;
  private static final int MAX_BYTES = 1 << 20;

  /** As a precaution, so many keys are compared again after changes that were applied. */
  private static final int MAX_RECENT = 2000;

  private static final int MAX_RECENT_LENGTH = 4096;

  private final FencedStore fence;
  private final Set<SourceKey> doubted = new LinkedHashSet<>();
  private final Set<SourceKey> recent = new LinkedHashSet<>();

  /** Doubted keys that have missed a change. */
  private final Set<SourceKey> wrong = new HashSet<>();

  /** Keys that could not be made equal, with the reason. They rest until they change. */
  private final Map<SourceKey, String> failed = new LinkedHashMap<>();

  /** The keys that are being compared and have not changed since. */
  private final Set<SourceKey> unchanged = new HashSet<>();

  private long bytes;
  private boolean needsPass;
  private boolean needsLibraries = true;

  UnverifiedKeys(FencedStore fence) {
    this.fence = fence;
    this.needsPass = !hasComparedAll();
    for (String note : fence.state().notesWith(NOTE).keySet()) {
      String[] parts = note.substring(NOTE.length()).split(":", 2);
      doubt(new SourceKey(Integer.parseInt(parts[0]), parts[1]));
    }
  }

  private static String noteOf(SourceKey key) {
    return NOTE + key.database() + ":" + key.name();
  }

  // ---------------------------------------------------------------- changes

  /** The source has sent a command. */
  void changed(Received command, Effect effect) {
    List<SourceKey> keys = effect.keys();
    for (SourceKey key : keys) {
      unchanged.remove(key);
      failed.remove(key);
    }
    if (keys.isEmpty() && command.isCertainlyOfAProgram() && !effect.equals(Translator.NOTHING)) {
      unchanged.clear();
      failed.clear();
    }
    needsLibraries |= effect.rest() == Rest.LIBRARIES;
    if (effect.rest() == Rest.KEYS || effect.rest() == Rest.ALL) {
      keys.forEach(this::missed);
    } else if (command.isCertainlyOfAProgram()) {
      // A command such as RENAME may pass a wrong value to a key that was equal.
      boolean passesOn = keys.size() > 1 && !command.name().startsWith("MSET");
      boolean isUnsure = !hasComparedAll() || keys.stream().anyMatch(doubted::contains);
      keys.forEach(passesOn && isUnsure ? this::doubt : this::remember);
    }
    if (effect.rest() == Rest.ALL || (effect.rest() == Rest.SWAP && !areNone())) {
      doubtAll();
    }
  }

  /** The store has refused a command. */
  void refused(Received command, Effect effect) {
    effect.keys().forEach(this::missed);
    if (effect.keys().isEmpty()
        && command.isCertainlyOfAProgram()
        && effect.rest() != Rest.LIBRARIES) {
      doubtAll();
    }
  }

  private void missed(SourceKey key) {
    doubt(key);
    if (doubted.contains(key)) {
      wrong.add(key);
    }
  }

  private void remember(SourceKey key) {
    if (recent.size() < MAX_RECENT && key.name().length() <= MAX_RECENT_LENGTH) {
      recent.add(key);
    }
  }

  void doubt(SourceKey key) {
    recent.remove(key);
    if (doubted.contains(key)) {
      return;
    }
    if (doubted.size() == MAX_KEYS || bytes + key.name().length() > MAX_BYTES) {
      doubtAll();
      return;
    }
    doubted.add(key);
    bytes += key.name().length();
    fence.note(noteOf(key), "1");
  }

  void doubtAll() {
    needsPass = true;
    needsLibraries = true;
    fence.note(COMPARED, "");
  }

  // ---------------------------------------------------------------- the comparison

  /** Up to so many doubted keys, and as many recent ones. The others come first the next time. */
  List<SourceKey> next(int most) {
    List<SourceKey> keys = new ArrayList<>();
    doubted.stream().filter(key -> !failed.containsKey(key)).limit(most).forEach(keys::add);
    keys.forEach(doubted::remove);
    doubted.addAll(keys);
    recent.stream().filter(key -> !doubted.contains(key)).limit(most).forEach(keys::add);
    return keys;
  }

  boolean hasNext() {
    return !recent.isEmpty() || doubted.stream().anyMatch(key -> !failed.containsKey(key));
  }

  boolean areMany() {
    return doubted.size() - failed.size() > MAX_KEYS / 4;
  }

  /** From now on, {@link #isSurelyWrong} knows whether these keys change. */
  void watch(Collection<SourceKey> keys) {
    unchanged.clear();
    unchanged.addAll(keys);
  }

  /** Whether no change that was on its way can explain that a watched key has differed. */
  boolean isSurelyWrong(SourceKey key) {
    return unchanged.contains(key) || wrong.contains(key);
  }

  void copied(SourceKey key) {
    wrong.remove(key);
  }

  void foundEqual(SourceKey key) {
    recent.remove(key);
    wrong.remove(key);
    failed.remove(key);
    if (doubted.remove(key)) {
      bytes -= key.name().length();
      fence.note(noteOf(key), "");
    }
  }

  void fail(SourceKey key, String reason) {
    doubt(key);
    if (doubted.contains(key) || failed.size() < MAX_KEYS) {
      failed.put(key, reason);
    }
  }

  Map<SourceKey, String> failed() {
    return Collections.unmodifiableMap(failed);
  }

  void retryFailed() {
    failed.clear();
  }

  boolean needsPass() {
    return needsPass;
  }

  void beginPass() {
    needsPass = false;
  }

  void endPass(long keys) {
    fence.note(COMPARED, needsPass ? "" : String.valueOf(keys));
  }

  boolean hasComparedAll() {
    return !fence.state().note(COMPARED).isEmpty();
  }

  boolean needsLibraries() {
    return needsLibraries;
  }

  void comparedLibraries() {
    needsLibraries = false;
  }

  boolean areNone() {
    return hasComparedAll() && doubted.isEmpty();
  }
}
