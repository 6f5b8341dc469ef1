/**
 * Reads and compares the values of a server, Redis or Synod, with bounded memory. Large values
 * travel in pieces.
 */
@NullMarked
package synod.tools.transfer.values;

import org.jspecify.annotations.NullMarked;
