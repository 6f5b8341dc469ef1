/**
 * The encodings that only logs below {@link synod.base.Level#ARGUMENTS} have. This version writes
 * no such log, but it replays them, and recognises the repeat of a command that they contain.
 *
 * <p>Only {@code store} uses this package. No layout here may change: old data must open.
 */
@NullMarked
package synod.store.legacy;

import org.jspecify.annotations.NullMarked;
