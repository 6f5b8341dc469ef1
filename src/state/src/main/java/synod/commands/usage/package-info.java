/**
 * What is known about a command without running it: its arity, keys, rights, complexity and traits.
 * {@link synod.commands.usage.RedisCommand} is one line of the table of commands.
 */
@NullMarked
package synod.commands.usage;

import org.jspecify.annotations.NullMarked;
