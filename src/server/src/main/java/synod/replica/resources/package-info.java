/**
 * Watches the memory and the disk of a replica, and refuses commands before they reach the log if
 * these are short. Nothing here decides what a slot does: each replica judges only for its own
 * clients.
 */
@NullMarked
package synod.replica.resources;

import org.jspecify.annotations.NullMarked;
