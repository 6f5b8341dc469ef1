/** Sends many commands to a server, Redis or Synod, and lists or deletes the keys with a prefix. */
@NullMarked
package synod.tools.console.keys;

import org.jspecify.annotations.NullMarked;
