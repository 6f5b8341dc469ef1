package synod.commands;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;

/**
 * The imports that are not finished. Each has a name, and holds some databases.
 *
 * <ol>
 *   <li>No key or field expires in a database that is held. Each keeps its true time, so all that
 *       are overdue end with the import.
 *   <li>An import writes only to the databases that it holds, and nothing else writes to them.
 *   <li>A command of the log belongs to an import from its {@link #step} on.
 * </ol>
 */
public interface Imports {
  /** The end of an import deletes its notes, so their number bounds the time that this takes. */
  int MAX_NOTES = 1 << 14;

  /**
   * An import gathers a large value under a name with this prefix. Such a key is never evicted: the
   * rest of the value would be taken for all of it.
   */
  String UNFINISHED = "synod:import:";

  /** The name of the import that holds a database. */
  Optional<Bytes> holderOf(int database);

  /** In the order of their bytes. */
  List<Bytes> names();

  /** Empty bytes if there is no such import. */
  Bytes stepOf(Bytes name);

  List<Integer> databasesOf(Bytes name);

  /** Names and values in turn, of the notes whose names begin like this. */
  List<Bytes> notesOf(Bytes name, Bytes prefix);

  /** Begins or continues an import. The rest of the present command belongs to it. */
  void step(Bytes name, Bytes step);

  /** The import to which the present command belongs. */
  Optional<Bytes> present();

  void hold(Bytes name, int database);

  /** An empty value deletes the note. Throws a {@link CommandError} if there are too many. */
  void note(Bytes name, Bytes note, Bytes value);

  /** Releases the databases, and deletes the notes. */
  void end(Bytes name);
}
