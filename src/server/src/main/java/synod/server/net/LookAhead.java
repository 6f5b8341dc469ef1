package synod.server.net;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;

/**
 * Collects the requests in a copy of a connection's unparsed input, to learn their keys. It omits
 * the content of long arguments, and stops after {@link #MAX_ARGUMENTS}, which take a few
 * milliseconds. The request that reaches this limit is incomplete.
 */
final class LookAhead implements RequestDecoder.Assembler {
  static final int MAX_ARGUMENTS = 16_384;

  private final int maxKeyBytes;
  private final List<List<Bytes>> requests = new ArrayList<>();
  private List<Bytes> arguments;
  private long missingArguments;
  private byte[] argument = {};
  private int filled;
  private int count;

  /** Continues a request that has these arguments, and lacks so many. */
  LookAhead(List<Bytes> arguments, int missingArguments, int maxKeyBytes) {
    this.arguments = new ArrayList<>(arguments);
    this.missingArguments = missingArguments;
    this.maxKeyBytes = maxKeyBytes;
  }

  List<List<Bytes>> requests() {
    return requests;
  }

  @Override
  public boolean isComplete() {
    return count >= MAX_ARGUMENTS;
  }

  @Override
  public void beginRequest(long length) {
    missingArguments = length;
    count += length > 0 ? 0 : 1;
  }

  @Override
  public void beginArgument(int length) {
    argument = new byte[length > maxKeyBytes ? 0 : length];
    filled = 0;
  }

  @Override
  public boolean readContent(byte[] content, int from, int length) {
    int kept = Math.min(length, argument.length - filled);
    System.arraycopy(content, from, argument, filled, kept);
    filled += kept;
    return true;
  }

  @Override
  public void endArgument() {
    arguments.add(Bytes.of(argument));
    count++;
    if (--missingArguments == 0 || isComplete()) {
      endRequest();
    }
  }

  @Override
  public void readInline(String line) {
    arguments = InlineCommand.split(line);
    count += Math.max(1, arguments.size());
    endRequest();
  }

  private void endRequest() {
    if (!arguments.isEmpty()) {
      requests.add(arguments);
      arguments = new ArrayList<>();
    }
  }
}
