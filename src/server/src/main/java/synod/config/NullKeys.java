package synod.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.Set;
import java.util.TreeMap;

/**
 * Warns of each {@code null} that no setting reads: that of a group or of an unknown key. HOCON
 * treats it as absent, and a template writes it where a value was missing.
 *
 * @param known the keys that were read
 */
record NullKeys(Set<String> known, FreeText text) {
  void warnWithin(String prefix, ConfigObject object) {
    new TreeMap<>(object).forEach((name, value) -> warn(prefix + name, value));
  }

  private void warn(String key, ConfigValue value) {
    if (value instanceof ConfigObject inner) {
      warnWithin(key + ".", inner);
    } else if (value.valueType() == ConfigValueType.NULL && !known.contains(key)) {
      String shown = Redaction.key(key, text.source().line(value.origin()));
      text.problems().warn(value, shown, "= null " + effect(key));
    }
  }

  private String effect(String key) {
    if (known.stream().noneMatch(each -> each.startsWith(key + "."))) {
      return "is no key, and sets nothing";
    }
    return "gives all its keys their defaults"
        + switch (key) {
          case "clients" -> ": the file sets no password";
          case "tls" -> ": nothing is encrypted";
          default -> "";
        };
  }
}
