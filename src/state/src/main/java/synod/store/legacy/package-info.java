/**
 * The encodings that only logs below {@link synod.base.Level#ARGUMENTS} have. This version writes
 * no such log, but it replays them, and recognises the repeat of a command that they contain.
 * {@link synod.store.legacy.SessionRecount} removes what a fault of such a log left in the state.
 *
 * <p>Only {@code store} uses this package. No layout here may change: old data must open.
 */
@NullMarked
package synod.store.legacy;

import org.jspecify.annotations.NullMarked;
