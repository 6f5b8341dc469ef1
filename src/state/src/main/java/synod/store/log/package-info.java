/**
 * The commands of the log and their answers, and what they are as bytes.
 *
 * <p>{@link synod.store.log.CommandCodec} has the layout of a batch. Each layout is read for ever:
 * {@code store.legacy} reads those of logs below {@link synod.base.Level#ARGUMENTS}.
 */
@NullMarked
package synod.store.log;

import org.jspecify.annotations.NullMarked;
