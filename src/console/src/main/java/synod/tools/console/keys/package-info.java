/**
 * Reads, compares and writes many keys of a server, Redis or Synod, with bounded memory. Large
 * values travel in pieces.
 *
 * <p>Only {@link synod.tools.console} and the packages below it use this package.
 */
@NullMarked
package synod.tools.console.keys;

import org.jspecify.annotations.NullMarked;
