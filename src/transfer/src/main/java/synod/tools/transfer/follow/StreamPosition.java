package synod.tools.transfer.follow;

import java.util.Map;

/**
 * A place in the replication stream of a server.
 *
 * @param replicationId names the history of the server
 * @param offset the bytes of the stream up to here
 * @param database the one that the stream has selected, since a server does not repeat that after a
 *     break; {@link #COPYING} while the copy that ends here is not complete
 */
record StreamPosition(String replicationId, long offset, int database) {
  /** How the names of the notes for positions begin. */
  static final String NOTE = ImportState.ABOUT + "at:";

  static final int COPYING = -1;

  static StreamPosition of(Map.Entry<String, String> note) {
    String[] numbers = note.getValue().split(" ", 2);
    return new StreamPosition(
        note.getKey().substring(NOTE.length()),
        Long.parseLong(numbers[0]),
        Integer.parseInt(numbers[1]));
  }

  String noteName() {
    return NOTE + replicationId;
  }

  Map<String, String> note() {
    return Map.of(noteName(), offset + " " + database);
  }

  boolean isCopying() {
    return database == COPYING;
  }

  StreamPosition in(int other) {
    return new StreamPosition(replicationId, offset, other);
  }
}
