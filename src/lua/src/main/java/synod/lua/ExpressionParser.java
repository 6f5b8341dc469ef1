package synod.lua;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.lua.Expression.Constant;
import synod.lua.Lexer.Token;
import synod.lua.Node.Position;

/** Builds expressions. {@link Parser} adds the statements. */
abstract class ExpressionParser extends TokenReader {
  /** How deep a program may nest, so that the parser does not overflow the Java stack. */
  private static final int DEEPEST = 60;

  /**
   * The greatest height of a tree, so that a run does not overflow the Java stack. A chain such as
   * 1 + 1 + 1 adds height without nesting.
   */
  private static final int HIGHEST = 200;

  private static final int UNARY = 8;
  private static final int CONCATENATION = 5;
  private static final int POWER = 10;

  /** The nodes of the current block so far; {@link Statement.Block} charges for them. */
  int cost;

  Scope scope;
  private int depth;
  private int nodes;

  ExpressionParser(Bytes source, String chunk, Budget budget) {
    super(source, chunk, budget);
    this.scope = new Scope(null, true);
  }

  /** The nodes of the whole program so far. */
  final int nodes() {
    return nodes;
  }

  /** Reads the parameters and the body of a function. */
  abstract FunctionCode function(boolean isMethod, int line);

  final void deeper() {
    if (++depth > DEEPEST) {
      throw tooDeep();
    }
  }

  final void shallower() {
    depth--;
  }

  private LuaException tooDeep() {
    return LuaException.in(position(token.line()), "chunk has too many syntax levels");
  }

  /** Checks the height of a new node and counts it. */
  final <N extends Node> N built(N node) {
    cost++;
    nodes++;
    if (node.height() > HIGHEST) {
      throw tooDeep();
    }
    return node;
  }

  final Expression expression() {
    return expression(0);
  }

  final Expression[] expressions() {
    List<Expression> list = new ArrayList<>();
    do {
      list.add(expression());
    } while (accept(","));
    return list.toArray(Expression[]::new);
  }

  /** Reads operators that bind more strongly than the limit. */
  private Expression expression(int limit) {
    deeper();
    Expression left = unary();
    int strength = strength(token.kind());
    while (strength > limit) {
      Token operator = advance();
      if (strength == CONCATENATION) {
        left = concatenation(left, operator.line());
      } else {
        Expression right = expression(strength == POWER ? POWER - 1 : strength);
        left = built(binary(operator, left, right));
      }
      strength = strength(token.kind());
    }
    shallower();
    return left;
  }

  private static int strength(String operator) {
    return switch (operator) {
      case "or" -> 1;
      case "and" -> 2;
      case "<", ">", "<=", ">=", "~=", "==" -> 3;
      case ".." -> CONCATENATION;
      case "+", "-" -> 6;
      case "*", "/", "%" -> 7;
      case "^" -> POWER;
      default -> 0;
    };
  }

  private Expression binary(Token operator, Expression left, Expression right) {
    Position position = position(operator.line());
    return switch (operator.kind()) {
      case "or" -> new Operator.Or(left, right);
      case "and" -> new Operator.And(left, right);
      case "==", "~=" -> new Operator.Equality(operator.is("=="), left, right, position);
      case "<", ">", "<=", ">=" -> new Operator.Order(operator.kind(), left, right, position);
      default -> Arithmetic.of(operator.kind().charAt(0), left, right, position);
    };
  }

  private Expression concatenation(Expression first, int line) {
    List<Expression> parts = new ArrayList<>(List.of(first));
    do {
      parts.add(expression(CONCATENATION));
    } while (accept(".."));
    return built(new Operator.Concatenation(parts.toArray(Expression[]::new), position(line)));
  }

  private Expression unary() {
    Token operator = token;
    Position position = position(operator.line());
    if (accept("not")) {
      return built(new Operator.Not(expression(UNARY)));
    }
    if (accept("#")) {
      return built(new Operator.Length(expression(UNARY), position));
    }
    if (!accept("-")) {
      return simple();
    }
    Expression operand = expression(UNARY);
    return operand instanceof Constant constant && constant.value instanceof Double number
        ? new Constant(-number)
        : built(new Arithmetic.Negate(operand, position));
  }

  private Expression simple() {
    Token first = token;
    return switch (first.kind()) {
      case Lexer.NUMBER, Lexer.STRING -> {
        advance();
        yield built(new Constant(first.value()));
      }
      case "nil", "true", "false" -> {
        advance();
        yield built(first.is("nil") ? Constant.NIL : new Constant(first.is("true")));
      }
      case "..." -> {
        if (!scope.hasVarargs) {
          throw error("cannot use '...' outside a vararg function");
        }
        advance();
        scope.usesVarargs = true;
        yield built(new Expression.Varargs());
      }
      case "{" -> table();
      case "function" -> {
        advance();
        yield built(new Expression.FunctionExpression(function(false, first.line())));
      }
      default -> suffixed();
    };
  }

  private Expression table() {
    int line = expect("{").line();
    List<Expression> keys = new ArrayList<>();
    List<Expression> values = new ArrayList<>();
    List<Expression> rest = new ArrayList<>();
    int listed = 0;
    while (!token.is("}")) {
      if (token.is("[")) {
        keys.add(bracketedKey());
        expect("=");
        values.add(expression());
      } else if (token.is(Lexer.NAME) && peek().is("=")) {
        keys.add(new Constant(advance().value()));
        advance();
        values.add(expression());
      } else {
        Expression value = expression();
        boolean isLast = token.is("}") || (token.is(",") && peek().is("}"));
        if (value.isOpen() && (isLast || (token.is(";") && peek().is("}")))) {
          rest.add(value);
        } else {
          keys.add(new Constant((double) ++listed));
          values.add(value);
        }
      }
      if (!accept(",") && !accept(";")) {
        break;
      }
    }
    expect("}", "{", line);
    return built(
        new Expression.TableExpression(
            keys.toArray(Expression[]::new),
            values.toArray(Expression[]::new),
            rest.toArray(Expression[]::new),
            listed,
            position(line)));
  }

  private Expression bracketedKey() {
    expect("[");
    Expression key = expression();
    expect("]");
    return key;
  }

  /** A name or an expression in parentheses, with the fields and calls that follow it. */
  final Expression suffixed() {
    Expression left = primary();
    while (true) {
      Token suffix = token;
      switch (suffix.kind()) {
        case "." -> {
          advance();
          left = built(index(left, new Constant(expect(Lexer.NAME).value()), suffix.line()));
        }
        case "[" -> left = built(index(left, bracketedKey(), suffix.line()));
        case ":" -> {
          advance();
          Token name = expect(Lexer.NAME);
          Position position = position(name.line());
          left =
              call(
                  new FunctionCall.Method(left, new Constant(name.value()), name.text(), position));
        }
        case "(", "{", Lexer.STRING -> left = call(left);
        default -> {
          return left;
        }
      }
    }
  }

  final Variable index(Expression table, Expression key, int line) {
    return new Variable.Index(table, key, position(line));
  }

  private Expression primary() {
    Token first = token;
    if (first.is(Lexer.NAME)) {
      advance();
      return built(variable(first));
    }
    if (!accept("(")) {
      throw error("unexpected symbol");
    }
    Expression inner = expression();
    expect(")", "(", first.line());
    return inner.isOpen() || inner instanceof Variable ? new Expression.Single(inner) : inner;
  }

  final Variable variable(Token name) {
    Variable known = scope.find(name.text(), budget);
    return known != null
        ? known
        : new Variable.Global(name.text(), (Bytes) name.value(), position(name.line()));
  }

  private FunctionCall call(Expression callee) {
    Token first = token;
    Expression[] arguments = Expression.NO_EXPRESSIONS;
    if (first.is(Lexer.STRING)) {
      arguments = new Expression[] {new Constant(advance().value())};
    } else if (first.is("{")) {
      arguments = new Expression[] {table()};
    } else if (!first.is("(")) {
      throw error("function arguments expected");
    } else {
      if (first.line() != lastLine) {
        throw error("ambiguous syntax (function call x new statement)");
      }
      advance();
      if (!token.is(")")) {
        arguments = expressions();
      }
      expect(")", "(", first.line());
    }
    return built(new FunctionCall(callee, arguments, position(first.line())));
  }
}
