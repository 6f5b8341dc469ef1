/**
 * What commands do at the levels before the newest one. The other packages of {@code commands} have
 * only the present behaviour, and ask for no level.
 *
 * <p>{@link synod.commands.legacy.ByLevel} is the only entrance. It gives a level its commands, and
 * its {@link synod.commands.Dialect} for the conventions that many commands share. A class that is
 * named after a level also serves the lower ones, unless it has a subclass for them.
 *
 * <p>No answer, charge or change of the state may differ from that of the released version, not
 * even the order of two errors: {@code RecordedLogsTest}.
 */
@NullMarked
package synod.commands.legacy;

import org.jspecify.annotations.NullMarked;
