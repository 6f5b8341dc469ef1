package synod.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.base.UserText;

/** The file that a replica has started with, to be read again while it runs. */
public final class SettingsFile {
  private final Path path;

  /** The name that led to {@link #path} through symbolic links, if there is one. */
  private final Optional<Path> link;

  private final Map<String, String> environment;
  private final Settings atStart;

  /**
   * What the file has now.
   *
   * @param needRestart the other keys whose values differ from those of the start
   */
  public record Reading(LiveSettings live, List<String> needRestart, List<String> warnings) {}

  private SettingsFile(Path path, Map<String, String> environment) throws BadSettings {
    this.path =
        Optional.ofNullable(environment.get(Settings.CONF))
            .map(UserText::withoutLineEnd)
            .map(Path::of)
            .orElse(path);
    this.link =
        Optional.of(path).filter(name -> !name.equals(this.path) && real(name).equals(this.path));
    this.environment = environment;
    this.atStart = Settings.load(path, environment);
  }

  /**
   * Reads the file for the first time. If {@code SYNOD_CONF} is the real name of {@code path}, each
   * later reading follows the links anew: Kubernetes changes a mounted file by changing a link.
   *
   * @throws BadSettings as {@link Settings#load} does
   */
  public static SettingsFile open(Path path, Map<String, String> environment) throws BadSettings {
    return new SettingsFile(path, environment);
  }

  public Settings atStart() {
    return atStart;
  }

  /**
   * Reads the file again. It may wait for a disk.
   *
   * @throws BadSettings as {@link Settings#load} does, and for a pipe
   */
  public Reading readAgain() throws BadSettings {
    Path file = link.map(SettingsFile::real).orElse(path);
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new BadSettings(List.of(file + " is no regular file, and cannot be read again"));
    }
    Map<String, String> variables = new HashMap<>(environment);
    variables.remove(Settings.CONF);
    Settings now = Settings.load(file, variables);
    return new Reading(now.live(), needRestart(now), now.warnings());
  }

  private static Path real(Path name) {
    try {
      return name.toRealPath();
    } catch (IOException e) {
      return name; // reading it reports the cause
    }
  }

  private List<String> needRestart(Settings now) {
    Set<String> keys = new TreeSet<>(atStart.effective().keySet());
    keys.addAll(now.effective().keySet());
    keys.removeAll(now.live().values().keySet());
    keys.removeIf(key -> Objects.equals(atStart.effective().get(key), now.effective().get(key)));
    // The effective values hide passwords.
    if (!now.server().password().equals(atStart.server().password())) {
      keys.add("clients.requirepass");
    }
    if (!now.server().rescue().equals(atStart.server().rescue())) {
      keys.add("clients.rescue");
    }
    return List.copyOf(keys);
  }
}
