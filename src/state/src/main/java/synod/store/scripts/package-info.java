/**
 * The stored scripts and libraries, and the budgets of running scripts. The package {@code
 * store.keys} uses them, and they see its slot only as a {@link synod.store.scripts.ScriptHost}.
 * Budgets count steps and lengths only, so all replicas decide alike.
 */
@NullMarked
package synod.store.scripts;

import org.jspecify.annotations.NullMarked;
