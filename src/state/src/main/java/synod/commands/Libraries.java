package synod.commands;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import synod.base.Bytes;
import synod.lua.LuaScript;

/** The libraries of {@code FUNCTION LOAD}. They belong to no database, and outlive its keys. */
public interface Libraries {
  /**
   * A function of a library.
   *
   * @param place how many functions the library registers before this one
   */
  record Function(Bytes name, int place, Optional<Bytes> description, Set<ScriptFlag> flags) {}

  /**
   * A library without its text.
   *
   * @param memory of its compiled form, in bytes
   */
  record Library(Bytes name, long memory, List<Function> functions) {}

  /** A function with the compiled text of its library. */
  record Callable(Function function, LuaScript library) {}

  /** All libraries, in the order of their names. */
  List<Library> all();

  Optional<Library> find(Bytes name);

  /** The text of an existing library. */
  Bytes text(Library library);

  /** Whether a library has this function. The case of its name does not matter. */
  boolean hasFunction(Bytes name);

  /** Finds a function by its name in any case. The work does not depend on any cache. */
  Optional<Callable> function(Bytes name);

  /** The sum of {@link Library#memory}. */
  long memory();

  /** Adds a library. Its name and those of its functions must be free. */
  void add(Library library, Bytes text);

  void remove(Library library);
}
