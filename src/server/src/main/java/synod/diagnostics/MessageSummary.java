package synod.diagnostics;

import java.util.List;
import synod.store.log.CommandId;

/**
 * The summary of a message for a trace or a diagram.
 *
 * @param kind the type of the message, in lower case: {@code prepare}, {@code accepted}, {@code
 *     token}
 * @param from the sending role: {@code proposer acceptor learner elector gateway}
 * @param to the receiving role
 * @param ballot for example {@code 7.4}; empty if there is none
 * @param slot 0 if there is none
 * @param text a short description of the whole message
 * @param commands the commands that it carries or answers; they connect a submit with the accept of
 *     its slot
 * @param value the commands in words, such as {@code x=1}; empty in the trace of a server, which
 *     never shows what clients store
 */
public record MessageSummary(
    String kind,
    String from,
    String to,
    String ballot,
    long slot,
    String text,
    List<CommandId.Range> commands,
    String value) {

  /** A message without commands. */
  public MessageSummary(
      String kind, String from, String to, String ballot, long slot, String text) {
    this(kind, from, to, ballot, slot, text, List.of(), "");
  }

  public MessageSummary asking(List<CommandId.Range> asked) {
    return new MessageSummary(kind, from, to, ballot, slot, text, asked, value);
  }

  public MessageSummary holding(String words) {
    return new MessageSummary(kind, from, to, ballot, slot, text, commands, words);
  }
}
