package synod.tools.offline.replay;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import synod.backup.BackupHistory;
import synod.backup.RestorePoint;
import synod.base.StoreException;
import synod.base.UserText;
import synod.tools.console.shell.Times;

/** The backups do not have the moment that was asked for. The message lists what they do have. */
public final class NotRestorable extends StoreException {
  private static final long serialVersionUID = 1;

  private final Reason reason;
  private final transient List<Offer> offers;

  /** Why the moment cannot be restored. */
  public enum Reason {
    NO_BACKUPS,
    /** Before the first point, after the last one, or in a gap. */
    OUT_OF_RANGE,
    SEVERAL_HISTORIES,
    DAMAGED
  }

  /** A point that the operator can ask for instead. */
  public record Offer(Path history, RestorePoint point, Optional<String> cluster) {
    static Offer of(BackupHistory history, RestorePoint point) {
      return new Offer(history.path(), point, history.cluster());
    }

    /** The arguments of {@code restore} and {@code export} that name this point. */
    public String arguments() {
      return UserText.quoteForShell(history.toString()) + " --until-slot " + point.slot();
    }
  }

  NotRestorable(Reason reason, String problem, List<Offer> offers, Times times) {
    super(problem + list(offers, times));
    this.reason = reason;
    this.offers = offers;
  }

  public Reason reason() {
    return reason;
  }

  public List<Offer> offers() {
    return offers;
  }

  private static String list(List<Offer> offers, Times times) {
    return offers.stream()
        .map(offer ->
            String.format(
                Locale.ROOT,
                "%n  %s   # %s%s",
                offer.arguments(),
                times.show(offer.point().time()),
                offer.cluster().map(name -> ", cluster " + name).orElse("")))
        .collect(Collectors.joining("", offers.isEmpty() ? "" : ". You can ask for:", ""));
  }
}
