package synod.commands.script;

import java.util.List;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.CompiledLibraries;
import synod.commands.Database;
import synod.commands.Libraries;
import synod.commands.RefusalCode;
import synod.lua.Budget;
import synod.lua.BudgetExceeded;
import synod.lua.LuaException;
import synod.lua.LuaScript;

/**
 * Adds the libraries of one command. Its errors rely on the store, which takes back all changes of
 * a command that fails.
 */
final class LibraryLoader {
  private final Database database;
  private final Libraries libraries;
  private final long maxWork;

  LibraryLoader(Database database) {
    this.database = database;
    this.libraries = database.scripts().libraries();
    this.maxWork = database.work() + database.limits().maxSteps();
  }

  /** Removes the library that this text would replace. */
  void removeOlder(Bytes text) {
    libraries.find(LibraryHeader.nameIn(text)).ifPresent(libraries::remove);
  }

  /** Adds a library of a payload. Redis words this error in another way than for a text. */
  void restore(Bytes text) {
    Bytes name = LibraryHeader.nameIn(text);
    if (libraries.find(name).isPresent()) {
      throw CommandError.of("Library " + name.utf8() + " already exists");
    }
    add(text);
  }

  /** Returns the name of the library. */
  Bytes add(Bytes text) {
    database.addWork(text.size() / database.prices().steps().libraryBytesPerStep());
    Bytes name = LibraryHeader.nameIn(text);
    if (libraries.find(name).isPresent()) {
      throw CommandError.of("Library '" + name.utf8() + "' already exists");
    }
    LuaScript code = compile(text);
    long most = database.limits().maxCode();
    if (libraries.memory() + code.memory() > most) {
      throw RefusalCode.MANY_LIBRARIES.error(most);
    }
    List<Libraries.Function> functions =
        ScriptRun.ofLibrary(database, true, stepsLeft()).load(code);
    checkNames(functions);
    libraries.add(new Libraries.Library(name, code.memory(), functions), text);
    return name;
  }

  private long stepsLeft() {
    return Math.max(0, maxWork - database.work());
  }

  private LuaScript compile(Bytes text) {
    Budget budget = Budget.ofCompiler(stepsLeft());
    budget.reportTo(database::expectWork);
    try {
      return CompiledLibraries.compile(text, budget);
    } catch (LuaException error) {
      throw CommandError.of("Error compiling function: " + error.getMessage());
    } catch (BudgetExceeded tooLong) {
      throw RefusalCode.LONG_LIBRARY.error();
    } finally {
      database.addWork(budget.steps());
    }
  }

  private void checkNames(List<Libraries.Function> functions) {
    if (functions.isEmpty()) {
      throw CommandError.of("No functions registered");
    }
    for (Libraries.Function function : functions) {
      if (libraries.hasFunction(function.name())) {
        throw CommandError.of("Function " + function.name().utf8() + " already exists");
      }
    }
  }
}
