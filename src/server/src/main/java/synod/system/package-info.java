/**
 * The differences between operating systems. Each has one owner here, and other packages do not ask
 * which system they run on ({@code ArchitectureTest}).
 *
 * <p>Linux is the system for production, and has all features. Elsewhere an owner either has a
 * substitute, or says that the feature is missing.
 */
@NullMarked
package synod.system;

import org.jspecify.annotations.NullMarked;
