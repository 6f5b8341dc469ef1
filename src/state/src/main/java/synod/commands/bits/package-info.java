/**
 * The commands that take a string for a row of bits. Bit 0 is the highest bit of the first byte.
 * They read only the bytes that they need, and copy the string only if they change it.
 *
 * <p>Other code finds these commands through {@link synod.commands.table}.
 */
@NullMarked
package synod.commands.bits;

import org.jspecify.annotations.NullMarked;
