package synod.commands.legacy;

import java.util.List;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.stream.EntryId;
import synod.commands.stream.Portion;
import synod.commands.stream.StreamReadCommands;
import synod.commands.stream.StreamValue;
import synod.commands.usage.StreamRead;

/**
 * A reader of streams that is far behind gets a small part of its entries, also with {@code XREAD}.
 */
class PortionedRead extends StreamReadCommands {
  private final StreamRead request;

  PortionedRead(Arguments arguments, Database database) {
    this(StreamRead.parseWithoutClaim(arguments), database);
  }

  private PortionedRead(StreamRead request, Database database) {
    super(
        request,
        request.reader().isPresent() ? Portion.ofGroup(database) : Portion.ofRead(database),
        database);
    this.request = request;
  }

  @Override
  protected List<Reply> list(StreamValue stream, EntryId after) {
    return replies(entriesAfter(stream, after, request.count()));
  }
}
