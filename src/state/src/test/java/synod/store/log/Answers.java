package synod.store.log;

import java.util.List;
import java.util.stream.Stream;
import synod.commands.Reply;

/** The answers that tests expect. */
public final class Answers {
  public static final Answer OK = of(Reply.OK);
  public static final Answer NIL = of(Reply.NIL);

  private Answers() {}

  public static Answer of(Reply reply) {
    return new Answer.Replied(reply);
  }

  public static Answer integer(long value) {
    return of(new Reply.Int(value));
  }

  static Answer text(String text) {
    return of(Reply.text(text));
  }

  /** An array of texts, in which {@code -} stands for nil. */
  public static Reply texts(String... texts) {
    List<Reply> items =
        Stream.of(texts).map(text -> text.equals("-") ? Reply.NIL : Reply.text(text)).toList();
    return new Reply.Array(items);
  }
}
