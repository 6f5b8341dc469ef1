package synod.commands.dump;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database;

/** The payload of {@code FUNCTION DUMP}: a code and the text of each library, and the footer. */
public final class LibraryPayload {
  private static final int LIBRARY = 245;

  /** The format of Redis 7.0, the first with functions. */
  private static final int VERSION = 10;

  private LibraryPayload() {}

  public static Bytes write(List<Bytes> texts) {
    Output out = new Output();
    for (Bytes text : texts) {
      out.putByte(LIBRARY);
      out.putString(text);
    }
    return Payload.close(out, VERSION);
  }

  /** Returns the texts. The present command pays for them, within its limits. */
  public static List<Bytes> read(Bytes payload, Database database) {
    PayloadInput in = Payload.open(payload, new PayloadInput.Budget(database, PayloadFilter.NONE));
    List<Bytes> texts = new ArrayList<>();
    while (!in.isAtEnd()) {
      if (in.readByte() != LIBRARY) {
        throw CommandError.of("given type is not a function");
      }
      texts.add(in.element());
    }
    return texts;
  }
}
