/**
 * The commands that need no running cluster: {@code backups}, {@code migrate}, {@code recover} and
 * {@code restore} have a package each. They get a state from {@code replay}, and write it through
 * {@code directories}. A replica runs nothing of this module.
 *
 * <p>This package has what {@code restore}, {@code recover}, {@code migrate} and {@code bootstrap}
 * find out before they write a data directory: whether replicas run, and what the backups know.
 * They take nothing of this from the files of the launcher, since a service manager may have
 * started the replicas.
 */
@NullMarked
package synod.tools.offline;

import org.jspecify.annotations.NullMarked;
