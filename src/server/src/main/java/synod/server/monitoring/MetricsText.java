package synod.server.monitoring;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;

/**
 * Writes metrics in the text format of Prometheus, version 0.0.4. All samples of one metric stand
 * together, below its help and its type.
 */
final class MetricsText {
  private static final long MICROS = 1_000_000;

  private final StringBuilder text = new StringBuilder();
  private final String everywhere;
  private String name = "";

  /** The types that replicas use. */
  enum Type {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  /** {@code everywhere}: names and values of the labels that all samples have. */
  MetricsText(List<String> everywhere) {
    this.everywhere = labels(everywhere);
  }

  /** Writes one metric. The samples follow in {@code write}; without any there is no metric. */
  MetricsText metric(String metric, Type type, String help, Consumer<MetricsText> write) {
    name = metric;
    int begin = text.length();
    text.append("# HELP ").append(metric).append(' ').append(escaped(help)).append('\n');
    text.append("# TYPE ").append(metric).append(' ');
    text.append(type.name().toLowerCase(Locale.ROOT)).append('\n');
    int empty = text.length();
    write.accept(this);
    if (text.length() == empty) {
      text.setLength(begin);
    }
    return this;
  }

  /** {@code labels}: names and values of labels, alternating. */
  void sample(double value, String... labels) {
    line("", List.of(labels), number(value));
  }

  void sample(long value, String... labels) {
    line("", List.of(labels), Long.toString(value));
  }

  /**
   * A histogram of durations.
   *
   * @param below how many durations were shorter than 2^n microseconds
   * @param exponents the bounds are 2^n microseconds for all n from the first to the second
   */
  void histogram(
      IntToLongFunction below, int[] exponents, long count, long micros, String... labels) {
    List<String> given = List.of(labels);
    long most = 0;
    for (int exponent = exponents[0]; exponent <= exponents[1]; exponent++) {
      most = Math.max(most, below.applyAsLong(exponent));
      bucket(given, number((double) (1L << exponent) / MICROS), most);
    }
    // The counters are not read at one moment, and a bucket must not exceed the next.
    long all = Math.max(most, count);
    bucket(given, "+Inf", all);
    line("_sum", given, number((double) micros / MICROS));
    line("_count", given, Long.toString(all));
  }

  private void bucket(List<String> labels, String bound, long count) {
    List<String> all = new ArrayList<>(labels);
    all.addAll(List.of("le", bound));
    line("_bucket", all, Long.toString(count));
  }

  private void line(String suffix, List<String> labels, String value) {
    String own = labels(labels);
    text.append(name).append(suffix).append('{').append(everywhere);
    text.append(own.isEmpty() ? "" : ",").append(own).append("} ").append(value).append('\n');
  }

  private static String labels(List<String> labels) {
    StringBuilder all = new StringBuilder();
    for (int i = 0; i + 1 < labels.size(); i += 2) {
      String value = escaped(labels.get(i + 1)).replace("\"", "\\\"");
      all.append(i == 0 ? "" : ",").append(labels.get(i)).append("=\"").append(value).append('"');
    }
    return all.toString();
  }

  private static String escaped(String value) {
    return value.replace("\\", "\\\\").replace("\n", "\\n");
  }

  /** People read it too, so it has neither an exponent nor trailing zeros after a point. */
  private static String number(double value) {
    if (value == Double.POSITIVE_INFINITY) {
      return "+Inf";
    }
    return new BigDecimal(Double.toString(value)).stripTrailingZeros().toPlainString();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
