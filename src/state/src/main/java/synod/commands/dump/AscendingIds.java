package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import synod.commands.stream.EntryId;
import synod.commands.stream.StreamEntry;

/** Passes the parts of a value on, and checks that the ids in each list of a stream ascend. */
final class AscendingIds<E extends Exception> implements RdbItem.Parts<E> {
  private final RdbItem.Parts<E> parts;
  private EntryId last = EntryId.ZERO;

  AscendingIds(RdbItem.Parts<E> parts) {
    this.parts = parts;
  }

  @Override
  public void accept(RdbItem.Part part) throws E {
    switch (part) {
      case RdbItem.Entries some ->
          some.entries().stream().map(StreamEntry::id).forEach(this::advance);
      case RdbItem.Delivery delivery -> advance(delivery.id());
      case RdbItem.Owns owned -> advance(owned.id());
      default -> last = EntryId.ZERO;
    }
    parts.accept(part);
  }

  private void advance(EntryId next) {
    check(next.isAfter(last));
    last = next;
  }
}
