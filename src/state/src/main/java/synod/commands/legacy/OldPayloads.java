package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.RefusalCode;
import synod.commands.dump.DumpCommands;
import synod.commands.dump.Dumped;
import synod.commands.dump.Payload;
import synod.commands.dump.PayloadFilter;

/** The payloads that {@code RESTORE} and {@code FUNCTION RESTORE} take. */
final class OldPayloads {
  static final List<Difference> ALL =
      List.of(
          below(Level.REDIS_8, "function restore")
              .translates(request -> Translations.replace(request, 2, ifKnown(request.get(2)))),
          below(Level.REDIS_8, "restore").runs(DumpCommands.restore(new OfLevel8()::read)),
          below(Level.FIELD_EXPIRY, "restore").runs(DumpCommands.restore(new OfLevel7()::read)));

  private OldPayloads() {}

  /** A payload of a later version has the error of an empty one, whatever its type is. */
  private static Bytes ifKnown(Bytes payload) {
    return Payload.hasKnownVersion(payload) ? payload : Bytes.EMPTY;
  }

  /** It lacks some hashes and streams of Redis. */
  private static class OfLevel8 implements PayloadFilter {
    Dumped read(Arguments arguments, Database database) {
      return Payload.read(ifKnown(arguments.get(3)), database, this);
    }

    @Override
    public void checkType(int type, boolean isOfValkey) {
      boolean isOfPreview = !isOfValkey && (type == 22 || type == 23);
      boolean hasTemplate = type >= 29 && type <= 32;
      if (isOfPreview || hasTemplate) {
        throw RefusalCode.BAD_FORMAT.error();
      }
    }

    @Override
    public void checkLength(long stated, long entries) {
      if (stated != entries) {
        throw RefusalCode.BAD_FORMAT.error();
      }
    }

    @Override
    public void checkNewerList(String items, long length) {
      if (length > 0) {
        throw RefusalCode.NEWER_STREAM.error(items);
      }
    }
  }

  /** No field expires, and the lifetime of the key is checked before the payload. */
  private static final class OfLevel7 extends OfLevel8 {
    @Override
    Dumped read(Arguments arguments, Database database) {
      DumpCommands.Options.read(arguments).lifetime(arguments, database);
      return super.read(arguments, database);
    }

    @Override
    public void checkType(int type, boolean isOfValkey) {
      if (type >= 22 && type <= 25) {
        throw RefusalCode.UNKNOWN_KIND.error("fields that expire");
      }
      super.checkType(type, isOfValkey);
    }
  }
}
