/**
 * What a replica runs on: its loop, its disk, its links, and the hooks of a test. A server, the
 * simulator and the store for tests each have their own. Of these, only {@link
 * synod.replica.platform.DiskThread} uses a real machine.
 */
@NullMarked
package synod.replica.platform;

import org.jspecify.annotations.NullMarked;
