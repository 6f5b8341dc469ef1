/**
 * Reads and writes the fields of binary records: those of the state, the log and the snapshots. A
 * reader reports bytes that it cannot decode by {@link synod.store.encoding.MalformedException}.
 */
@NullMarked
package synod.store.encoding;

import org.jspecify.annotations.NullMarked;
