/**
 * HyperLogLog: strings that estimate how many different elements were added (Flajolet, Fusy,
 * Gandouet, Meunier: HyperLogLog, 2007). The hash, the bytes and the estimate are those of Redis,
 * so a value can move between both with {@code GET} and {@code SET}, or with {@code import}.
 *
 * <p>Other code finds these commands through {@link synod.commands.table}.
 */
@NullMarked
package synod.commands.hyperloglog;

import org.jspecify.annotations.NullMarked;
