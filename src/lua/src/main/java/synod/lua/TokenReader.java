package synod.lua;

import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.lua.Lexer.Token;
import synod.lua.Node.Position;

/** Goes through the tokens of a program. It sees the current token, and on demand the next one. */
abstract class TokenReader {
  Token token;

  /** The line on which the token before the current one ends. */
  int lastLine;

  private final Lexer lexer;
  private final String chunk;
  private @Nullable Token ahead;

  /** Is charged for the compilation. */
  final Budget budget;

  TokenReader(Bytes source, String chunk, Budget budget) {
    this.budget = budget;
    this.lexer = new Lexer(source, chunk, budget);
    this.chunk = chunk;
    this.token = lexer.next();
  }

  final Token advance() {
    Token passed = token;
    lastLine = passed.line();
    token = ahead == null ? lexer.next() : ahead;
    ahead = null;
    return passed;
  }

  final boolean accept(String kind) {
    boolean found = token.is(kind);
    if (found) {
      advance();
    }
    return found;
  }

  final Token expect(String kind) {
    if (!token.is(kind)) {
      throw error("'" + kind + "' expected");
    }
    return advance();
  }

  /** Expects a closing token such as {@code end}. An error names the opening token and its line. */
  final void expect(String kind, String opening, int line) {
    if (!token.is(kind) && line != token.line()) {
      throw error("'" + kind + "' expected (to close '" + opening + "' at line " + line + ")");
    }
    expect(kind);
  }

  final LuaException error(String message) {
    return LuaException.in(
        new Position(chunk, token.line()), message + " near '" + token.text() + "'");
  }

  final Position position(int line) {
    return new Position(chunk, line);
  }

  final Token peek() {
    if (ahead == null) {
      ahead = lexer.next();
    }
    return ahead;
  }
}
