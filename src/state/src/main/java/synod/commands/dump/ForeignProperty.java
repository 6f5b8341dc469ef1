package synod.commands.dump;

import java.util.Optional;
import synod.base.Bytes;
import synod.commands.CommandError;

/**
 * What a key of another server has beside its elements, and Synod cannot keep. An import copies no
 * such key. Apply does not use this type.
 */
public enum ForeignProperty {
  EXPIRING_MEMBERS("sets with members that expire"),
  NO_EVICTION("keys that BLESS protects from eviction"),
  MODULE_METADATA("keys with metadata of a module"),

  /** Such a value may hold more than the commands for its elements show. */
  UNKNOWN_FORMAT("values in a format that Synod does not know");

  private final String description;

  ForeignProperty(String description) {
    this.description = description;
  }

  /** Names the keys that have the property, for a report. */
  public String description() {
    return description;
  }

  /**
   * The property that the start of a payload of {@code DUMP} shows. The type of a set does not show
   * whether any member still expires, and no payload shows {@link #NO_EVICTION}.
   */
  public static Optional<ForeignProperty> of(Bytes payload) {
    boolean isOfValkey = Payload.isOfValkey(payload);
    var budget = new PayloadInput.Budget(payload.size(), work -> {});
    PayloadInput in = new PayloadInput(payload.array(), payload.size(), budget);
    try {
      int type = in.readByte();
      if (type == ForeignValues.KEY_METADATA && !isOfValkey) {
        if (!ForeignValues.skipMetadata(in)) {
          return Optional.of(MODULE_METADATA);
        }
        type = in.readByte();
      }
      boolean isKnown =
          new ValueReader(in, isOfValkey).typeName(type).isPresent()
              || (ForeignValues.isSetWithTimes(type) && !isOfValkey);
      return isKnown ? Optional.empty() : Optional.of(UNKNOWN_FORMAT);
    } catch (CommandError malformed) {
      return Optional.of(UNKNOWN_FORMAT);
    }
  }
}
