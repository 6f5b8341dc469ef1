/**
 * The commands of Redis as functions of a {@link synod.commands.Database}: arguments in, a reply
 * out.
 *
 * <p>The replicated state machine calls them, so a function uses nothing but its arguments and the
 * database: no clock, no random numbers of its own, no state. All replicas get the same result. A
 * function that returns an error has changed nothing.
 *
 * <p>This package has the terms in which commands are written, and uses none of its sub-packages.
 * Each of those uses only the ones after it: {@code legacy}, {@code table}, {@code script}, {@code
 * dump}, {@code stream}, {@code combine}, {@code bits}, {@code hyperloglog}, {@code geo}, {@code
 * hash}, {@code types}, {@code usage}.
 *
 * <p>{@link synod.commands.table.RedisCommands} lists all commands, and how to add one.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Answers of single values ({@code Reply.Deferred}). Bound: none is kept unless the read
 *       rides: a value is read when the client takes it.
 *   <li>Compiled scripts ({@code CompiledScripts}). Bound: a quarter of {@code commands.max-code}.
 *       At the bound: the ones that ran longest ago are compiled again at their next call.
 * </ul>
 */
@NullMarked
package synod.commands;

import org.jspecify.annotations.NullMarked;
