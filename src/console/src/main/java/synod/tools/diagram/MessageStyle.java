package synod.tools.diagram;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.diagnostics.MessageSummary;
import synod.tools.svg.Colours;

/**
 * The style of one kind of message, and the style sheet of a diagram. No two kinds share a colour,
 * or both their dashes and their head.
 *
 * @param dash the {@code stroke-dasharray}; empty for a solid line
 * @param meaning the text in the legend
 */
record MessageStyle(String kind, String colour, String dash, Head head, String meaning) {

  /** The colours differ for colour-blind readers too, and the dashes help where they do not. */
  private static final List<MessageStyle> ALL =
      List.of(
          new MessageStyle("prepare", "#0072b2", "", Head.FULL, "prepare (phase 1)"),
          new MessageStyle("promise", "#3a9fdd", "7 3", Head.OPEN, "promise"),
          new MessageStyle("accept", "#d55e00", "", Head.FULL, "accept (phase 2)"),
          new MessageStyle("accepted", "#b8860b", "7 3", Head.OPEN, "accepted"),
          new MessageStyle("rejected", "#c00020", "9 3 2 3", Head.BAR, "rejected"),
          new MessageStyle("chosen", "#009e73", "2 3", Head.FULL, "chosen, told to a learner"),
          new MessageStyle(
              "slot-chosen", "#00805c", "2 2", Head.OPEN, "chosen, told to the proposer"),
          new MessageStyle("token", "#7b3fa0", "", Head.DIAMOND, "token"),
          new MessageStyle("token-ack", "#9f7fb5", "2 3", Head.DIAMOND, "token received"),
          new MessageStyle(
              "coordinator", "#c2408f", "12 3", Head.DIAMOND, "coordinator: names the winner"),
          new MessageStyle("lead", "#c2408f", "3 2", Head.FULL, "lead, said by the elector"),
          new MessageStyle("submit", "#4d6a6d", "", Head.ROUND, "commands for the leader"),
          new MessageStyle("applied", "#4d6a6d", "5 2", Head.ROUND, "answers for the gateway"),
          new MessageStyle("read", "#7a6a4f", "", Head.OPEN, "read"),
          new MessageStyle("read-index", "#7a6a4f", "5 2", Head.OPEN, "read may be answered"),
          new MessageStyle("confirm", "#56708f", "4 2 1 2", Head.FULL, "confirm the ballot"),
          new MessageStyle("confirmed", "#56708f", "1 2", Head.OPEN, "confirmed"),
          new MessageStyle("fetch", "#8f5656", "4 2", Head.FULL, "fetch chosen slots"),
          new MessageStyle("learned", "#8f5656", "1 2", Head.OPEN, "answer to a fetch"),
          new MessageStyle("vote-request", "#1f6f8b", "", Head.FULL, "vote?"),
          new MessageStyle("vote-yes", "#2e8b57", "7 3", Head.OPEN, "yes"),
          new MessageStyle("vote-no", "#a83232", "9 3 2 3", Head.BAR, "no"),
          new MessageStyle("commit", "#c75b12", "", Head.DIAMOND, "commit"),
          new MessageStyle("abort", "#8a1c1c", "2 2", Head.BAR, "abort"),
          new MessageStyle("ack", "#6b7f3a", "2 3", Head.ROUND, "acknowledged"),
          new MessageStyle("decision-request", "#6a4fa3", "5 3", Head.FULL, "what was decided?"),
          new MessageStyle(
              "uncertain", "#9a86c4", "1 3", Head.OPEN, "voted yes too, knows no more"));

  private static final MessageStyle OTHER =
      new MessageStyle("other", "#777777", "3 3", Head.FULL, "another message");

  enum Head {
    FULL("M0 1L10 5L0 9z"),
    OPEN("M1 1L9.5 5L1 9"),
    BAR("M0 2L7 5L0 8zM8 0L10 0L10 10L8 10z"),
    DIAMOND("M0 5L5 1L10 5L5 9z"),
    ROUND("M10 5A4 4 0 1 1 2 5A4 4 0 1 1 10 5z");

    private final String path;

    Head(String path) {
      this.path = path;
    }

    String path() {
      return path;
    }
  }

  static MessageStyle of(String kind) {
    return ALL.stream().filter(style -> style.kind.equals(kind)).findFirst().orElse(OTHER);
  }

  static List<MessageStyle> all() {
    return Stream.concat(ALL.stream(), Stream.of(OTHER)).toList();
  }

  /** The colours of the arrow, of its head and of its label, all readable on this ground. */
  private String colours(String ground) {
    String seen = Colours.readable(colour, ground);
    return String.format(
        Locale.ROOT,
        ".k-%1$s { stroke: %2$s } .h-%1$s { %3$s: %2$s } .t-%1$s { fill: %2$s }%n",
        kind,
        seen,
        head == Head.OPEN ? "stroke" : "fill");
  }

  private String shape() {
    return String.format(
        Locale.ROOT,
        ".k-%1$s { marker-end: url(#h-%1$s)%2$s }%n%3$s",
        kind,
        dash.isEmpty() ? "" : "; stroke-dasharray: " + dash,
        head == Head.OPEN ? ".h-" + kind + " { fill: none }\n" : "");
  }

  /** The label of an arrow, with the value that the message carries: {@code accept 7.4 s12 x=1}. */
  static String label(MessageSummary said) {
    return shortLabel(said) + (said.value().isEmpty() ? "" : " " + said.value());
  }

  /** The label without the value. */
  static String shortLabel(MessageSummary said) {
    String ballot = said.ballot().isEmpty() ? "" : " " + said.ballot();
    return said.kind() + ballot + (said.slot() == 0 ? "" : " s" + said.slot());
  }

  // ---------------------------------------------------------------- the style sheet

  /** The background of a leader's lane, on which colours are hardest to read. */
  private static final String LIGHT_GROUND = "#fdeec2";

  private static final String DARK_GROUND = "#3d3418";

  private static final String COMMON =
      """
      text { font: 11px Arial, "Liberation Sans", "DejaVu Sans Condensed", sans-serif; fill: #222222 }
      text.title { font-size: 16px; font-weight: bold }
      text.l { font-size: 10.5px; stroke: #ffffff; stroke-width: 3px; stroke-linejoin: round; paint-order: stroke }
      text.end { text-anchor: end }
      text.middle { text-anchor: middle }
      text.time { font-size: 10px; fill: #555555; text-anchor: end }
      text.pause { font-size: 10px; fill: #555555; font-style: italic }
      text.role { font-size: 10.5px; fill: #444444 }
      text.name { font-size: 13px; font-weight: bold; text-anchor: middle }
      text.band { font-size: 10.5px; font-weight: bold; text-anchor: middle }
      rect.paper { fill: #ffffff }
      rect.lane { fill: #f3f5f7 }
      rect.leads { fill: #fdeec2 }
      rect.dead { fill: #ffffff; stroke: #b00020; stroke-dasharray: 2 4 }
      rect.band { fill: #e3e7eb; stroke: #8a949e }
      rect.sync { fill: #333333 }
      line.role { stroke: #c3cad1; stroke-width: 1 }
      line.pause { stroke: #b5b5b5; stroke-dasharray: 1 5 }
      .k { fill: none; stroke-width: 1.5 }
      .again { stroke-width: 3; opacity: 0.65 }
      .twice { stroke-width: 0.8 }
      .lost, .open, .dropped { marker-end: none }
      .full { stroke: #c00020; stroke-width: 2.2; fill: #ffffff }
      .cross { stroke: #c00020; stroke-width: 2.2; fill: none }
      .e .s { fill: #ffffff; stroke: #333333; stroke-width: 1.3 }
      .e-crash .s { stroke: #c00020; stroke-width: 2 }
      .e-restart .s { fill: none; stroke: #00703c; stroke-width: 2 }
      .e-crown .s { fill: #ffc20e; stroke: #5f4600 }
      .e-fallen .s { fill: #dddddd }
      .stroke { stroke: #c00020; stroke-width: 2; fill: none }
      .e-chosen .s { fill: #009e73; stroke: #004d38 }
      .e-applied .s { fill: none; stroke: #00703c; stroke-width: 2.4 }
      .e-diamond .s { fill: #7b3fa0 }
      .e-promise .s { fill: #3a9fdd }
      .e-refusal .s { fill: #ffd5da; stroke: #c00020 }
      .e-dot .s { fill: #333333 }
      text.n-crash, text.n-refusal { fill: #c00020; font-weight: bold }
      text.n-crown, text.n-chosen { font-weight: bold }
      .m:hover .k, .e:hover .s { stroke-width: 4 }
      .e:hover text { font-weight: bold; font-size: 12px }
      """;

  /** For readers who prefer a dark background. */
  private static final String DARK =
      """
      @media (prefers-color-scheme: dark) {
        text { fill: #e4e7ea }
        text.l { stroke: #15181b }
        text.time, text.pause, text.role { fill: #b4bcc4 }
        text.n-crash, text.n-refusal { fill: #ff9aa6 }
        rect.paper { fill: #15181b }
        .full { fill: #15181b }
        rect.lane { fill: #1f2428 }
        rect.leads { fill: #3d3418 }
        rect.dead { fill: #15181b }
        rect.band { fill: #2c3339 }
        rect.sync, .e-dot .s { fill: #d5d9dd }
        line.role { stroke: #4a535b }
        .full, .cross, .stroke, .e-crash .s { stroke: #ff6b7d }
        .e-restart .s, .e-applied .s { stroke: #4cc38a }
        rect.dead { stroke: #ff6b7d }
      """;

  /** The style sheet for these kinds of messages, in a light and in a dark browser. */
  static String sheet(List<MessageStyle> styles) {
    return COMMON
        + rules(styles, style -> style.shape() + style.colours(LIGHT_GROUND))
        + DARK
        + rules(styles, style -> style.colours(DARK_GROUND))
        + "}\n";
  }

  private static String rules(List<MessageStyle> styles, Function<MessageStyle, String> rules) {
    return styles.stream().map(rules).collect(Collectors.joining());
  }
}
