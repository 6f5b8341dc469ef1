package synod.server.differential;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A reply as it was on the wire.
 *
 * @param type its first byte; a nil of RESP2 has the text "nil" and the type {@code _}
 * @param text of a reply without items, with one char for each byte
 */
record WireReply(char type, String text, List<WireReply> items) {
  static WireReply of(char type, String text) {
    return new WireReply(type, text, List.of());
  }

  boolean isError() {
    return type == '-';
  }

  boolean isAggregate() {
    return "*~%>".indexOf(type) >= 0;
  }

  WireReply with(List<WireReply> others) {
    return new WireReply(type, text, others);
  }

  @Override
  public String toString() {
    if (isAggregate()) {
      return items.stream()
          .map(WireReply::toString)
          .collect(Collectors.joining(" ", type + "[", "]"));
    }
    return type == '$' ? Request.quoted(text) : type + text;
  }
}
