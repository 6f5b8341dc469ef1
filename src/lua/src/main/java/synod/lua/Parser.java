package synod.lua;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.lua.Lexer.Token;
import synod.lua.Statement.Block;
import synod.lua.Statement.Declared;

/** Builds the tree of a program in one pass over its text. */
final class Parser extends ExpressionParser {
  private int loops;

  Parser(Bytes source, String chunk, Budget budget) {
    super(source, chunk, budget);
  }

  /** The program as a function with varargs. */
  FunctionCode parse() {
    Block body = block(0);
    if (!token.is(Lexer.END)) {
      throw error("'<eof>' expected");
    }
    return new FunctionCode(body, List.of(), scope);
  }

  @Override
  FunctionCode function(boolean isMethod, int line) {
    Scope outer = scope;
    int outerLoops = loops;
    loops = 0;
    List<String> names = new ArrayList<>(isMethod ? List.of("self") : List.of());
    boolean hasVarargs = parameters(names);
    scope = new Scope(outer, hasVarargs);
    List<Declared> parameters = new ArrayList<>();
    for (String name : names) {
      parameters.add(declare(name));
    }
    @Nullable Declared table = hasVarargs ? declare("arg") : null;
    Block body = block(names.size());
    expect("end", "function", line);
    if (table != null) {
      Statement first = new Statement.ArgumentTable(table, !scope.usesVarargs);
      body = new Block(new Statement[] {first, body}, 1);
    }
    FunctionCode code = new FunctionCode(body, parameters, scope);
    scope = outer;
    loops = outerLoops;
    return code;
  }

  /** Adds the names of the parameters to the list; returns whether the last one is {@code ...}. */
  private boolean parameters(List<String> names) {
    expect("(");
    boolean hasVarargs = false;
    if (!token.is(")")) {
      do {
        hasVarargs = accept("...");
        if (!hasVarargs) {
          names.add(expect(Lexer.NAME).text());
        }
      } while (!hasVarargs && accept(","));
    }
    expect(")");
    return hasVarargs;
  }

  private Declared declare(String name) {
    Declared variable = reserve(name, 0);
    scope.show(variable);
    return variable;
  }

  private Declared reserve(String name, int ahead) {
    if (scope.visible() + ahead >= Scope.MAX_LOCALS) {
      throw error("function has more than " + Scope.MAX_LOCALS + " local variables");
    }
    return scope.declare(name, ahead);
  }

  private Block block(int extraCost) {
    int outerCost = cost;
    int visible = scope.visible();
    cost = 1 + extraCost;
    Block block = new Block(statements(), cost);
    return end(block, outerCost, visible);
  }

  private Block end(Block block, int outerCost, int visible) {
    scope.hideFrom(visible);
    cost = outerCost;
    return built(block);
  }

  private Statement[] statements() {
    deeper();
    List<Statement> statements = new ArrayList<>();
    boolean isLast = false;
    while (!isLast && !endsBlock()) {
      isLast = token.is("return") || token.is("break");
      statements.add(built(statement()));
      accept(";");
    }
    shallower();
    return statements.toArray(Statement[]::new);
  }

  private boolean endsBlock() {
    return switch (token.kind()) {
      case "else", "elseif", "end", "until", Lexer.END -> true;
      default -> false;
    };
  }

  private Statement statement() {
    int line = token.line();
    return switch (token.kind()) {
      case "if" -> ifStatement(line);
      case "while" -> whileLoop(line);
      case "repeat" -> repeatLoop(line);
      case "for" -> forLoop(line);
      case "do" -> {
        advance();
        Block block = block(0);
        expect("end", "do", line);
        yield block;
      }
      case "function" -> namedFunction(line);
      case "local" -> local(line);
      case "return" -> {
        advance();
        boolean isEmpty = endsBlock() || token.is(";");
        yield new Statement.Return(isEmpty ? Expression.NO_EXPRESSIONS : expressions());
      }
      case "break" -> {
        advance();
        if (loops == 0) {
          throw error("no loop to break");
        }
        yield new Statement.Break();
      }
      default -> callOrAssignment();
    };
  }

  private Statement ifStatement(int line) {
    List<Expression> conditions = new ArrayList<>();
    List<Block> blocks = new ArrayList<>();
    do {
      advance();
      conditions.add(expression());
      expect("then");
      blocks.add(block(0));
    } while (token.is("elseif"));
    if (accept("else")) {
      conditions.add(new Expression.Constant(true));
      blocks.add(block(0));
    }
    expect("end", "if", line);
    return new Statement.If(conditions.toArray(Expression[]::new), blocks.toArray(Block[]::new));
  }

  private Statement whileLoop(int line) {
    advance();
    int before = cost;
    Expression condition = expression();
    expect("do");
    return new Loop.While(condition, loopBody(cost - before, "while", line));
  }

  private Block loopBody(int extraCost, String opening, int line) {
    loops++;
    Block body = block(extraCost);
    loops--;
    expect("end", opening, line);
    return body;
  }

  private Statement repeatLoop(int line) {
    advance();
    int outerCost = cost;
    int visible = scope.visible();
    cost = 1;
    loops++;
    Statement[] statements = statements();
    loops--;
    expect("until", "repeat", line);
    Expression condition = expression();
    return new Loop.Repeat(end(new Block(statements, cost), outerCost, visible), condition);
  }

  private Statement forLoop(int line) {
    advance();
    int visible = scope.visible();
    List<Declared> variables = new ArrayList<>();
    do {
      variables.add(reserve(expect(Lexer.NAME).text(), variables.size()));
    } while (!token.is("=") && accept(","));
    boolean counts = variables.size() == 1 && token.is("=");
    if (!counts && !token.is("in")) {
      throw error("'=' or 'in' expected");
    }
    advance();
    Expression[] source = counts ? range() : expressions();
    expect("do");
    variables.forEach(scope::show);
    Block body = loopBody(variables.size(), "for", line);
    scope.hideFrom(visible);
    return counts
        ? new Loop.Count(variables.get(0), source, body, position(line))
        : new Loop.Each(variables.toArray(Declared[]::new), source, body, position(line));
  }

  private Expression[] range() {
    Expression first = expression();
    expect(",");
    Expression limit = expression();
    return accept(",")
        ? new Expression[] {first, limit, expression()}
        : new Expression[] {first, limit};
  }

  private Statement namedFunction(int line) {
    advance();
    Variable name = variable(expect(Lexer.NAME));
    boolean isMethod = false;
    while (!isMethod && (token.is(".") || token.is(":"))) {
      isMethod = advance().is(":");
      Token field = expect(Lexer.NAME);
      name = index(name, new Expression.Constant(field.value()), field.line());
    }
    Expression function = new Expression.FunctionExpression(function(isMethod, line));
    return new Statement.Assignment(new Variable[] {name}, new Expression[] {function});
  }

  private Statement local(int line) {
    advance();
    if (accept("function")) {
      Declared variable = declare(expect(Lexer.NAME).text());
      return new Statement.LocalFunction(
          variable, new Expression.FunctionExpression(function(false, line)));
    }
    List<Declared> variables = new ArrayList<>();
    do {
      variables.add(reserve(expect(Lexer.NAME).text(), variables.size()));
    } while (accept(","));
    Expression[] values = accept("=") ? expressions() : Expression.NO_EXPRESSIONS;
    variables.forEach(scope::show);
    return new Statement.Declaration(variables.toArray(Declared[]::new), values);
  }

  private Statement callOrAssignment() {
    Expression first = suffixed();
    if (first instanceof FunctionCall call) {
      return new Statement.CallStatement(call);
    }
    List<Variable> variables = new ArrayList<>(List.of(assignable(first)));
    while (accept(",")) {
      variables.add(assignable(suffixed()));
    }
    expect("=");
    return new Statement.Assignment(variables.toArray(Variable[]::new), expressions());
  }

  private Variable assignable(Expression expression) {
    if (expression instanceof Variable variable) {
      return variable;
    }
    throw error("syntax error");
  }
}
