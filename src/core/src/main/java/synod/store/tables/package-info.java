/**
 * The state in memory: ordered tables of bytes, of which a reader can have an unchanging copy while
 * the next slot changes them. {@link synod.store.tables.Tables} is the way in.
 *
 * <p>The package knows no command. It has two ways to keep an older version of the state:
 *
 * <ol>
 *   <li>A slot changes the trees in place, and {@link synod.store.tables.Undo} logs what a command
 *       that fails has to put back.
 *   <li>A frozen tree shares its nodes with the present one, which copies them before it changes
 *       them. It serves readers that take long, and stands in the log for many changes at once.
 * </ol>
 */
@NullMarked
package synod.store.tables;

import org.jspecify.annotations.NullMarked;
