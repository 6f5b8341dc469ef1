/**
 * What {@code restore}, {@code recover}, {@code migrate} and {@code bootstrap} find out before they
 * write a data directory: whether replicas run, and what the backups know. They take nothing of
 * this from the files of the launcher, since a service manager may have started the replicas.
 */
@NullMarked
package synod.tools.offline;

import org.jspecify.annotations.NullMarked;
