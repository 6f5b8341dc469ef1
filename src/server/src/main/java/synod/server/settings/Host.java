package synod.server.settings;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import synod.commands.CommandLimits;
import synod.config.LiveSettings;
import synod.config.SettingsFile;

/**
 * The process around a server, as far as settings concern it.
 *
 * @param atStart gives the settings that are not those of the server itself
 * @param file empty if the settings come from no file
 * @param fixed the keys that this process cannot change, although others can
 * @param apply changes all but the server. The result completes when the change is in force
 */
public record Host(
    LiveSettings atStart,
    Optional<SettingsFile> file,
    Set<String> fixed,
    Function<LiveSettings, CompletableFuture<?>> apply) {

  /** The keys of the log. An application with replicas inside configures its log itself. */
  public static final Set<String> LOGGING = Set.of(LiveSettings.LOG_LEVEL, LiveSettings.LOG_FORMAT);

  /** For a server in front of a store in memory, which has no limit. */
  public static final Host NONE =
      new Host(
          LiveSettings.DEFAULTS,
          Optional.empty(),
          Set.of(
              LiveSettings.MAX_MEMORY,
              CommandLimits.STEPS,
              CommandLimits.REPLY,
              CommandLimits.MEMORY,
              LiveSettings.LOG_LEVEL,
              LiveSettings.LOG_FORMAT),
          settings -> CompletableFuture.completedFuture(settings));
}
