package synod.tools.svg;

import java.util.Locale;

/** Colours such as {@code #0072b2}, and how well one can be read on another. */
public final class Colours {
  /** The contrast that small text needs (Web Content Accessibility Guidelines 2.1, 1.4.3). */
  public static final double READABLE = 4.5;

  private static final int STEPS = 50;

  private Colours() {}

  /** From 1, for equal colours, to 21, for black on white. */
  public static double contrast(String one, String other) {
    double a = luminance(one) + 0.05;
    double b = luminance(other) + 0.05;
    return Math.max(a, b) / Math.min(a, b);
  }

  /** The colour, made so much darker or lighter that it can be read on the ground. */
  public static String readable(String colour, String ground) {
    int towards = luminance(ground) > 0.2 ? 0 : 255;
    String mixed = colour;
    for (int step = 1; contrast(mixed, ground) < READABLE && step <= STEPS; step++) {
      mixed = mixed(colour, towards, step / (double) STEPS);
    }
    return mixed;
  }

  private static String mixed(String colour, int towards, double part) {
    StringBuilder mixed = new StringBuilder("#");
    for (int i = 0; i < 3; i++) {
      long level = Math.round(level(colour, i) + part * (towards - level(colour, i)));
      mixed.append(String.format(Locale.ROOT, "%02x", level));
    }
    return mixed.toString();
  }

  private static int level(String colour, int part) {
    return Integer.parseInt(colour.substring(1 + 2 * part, 3 + 2 * part), 16);
  }

  private static double luminance(String colour) {
    return 0.2126 * linear(level(colour, 0))
        + 0.7152 * linear(level(colour, 1))
        + 0.0722 * linear(level(colour, 2));
  }

  private static double linear(int level) {
    double part = level / 255.0;
    return part <= 0.04045 ? part / 12.92 : StrictMath.pow((part + 0.055) / 1.055, 2.4);
  }
}
