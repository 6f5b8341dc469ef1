/**
 * The format in which Redis and Valkey copy a value from one server to another, with {@code DUMP}
 * and {@code RESTORE}.
 *
 * <pre>
 *   type       1 byte
 *   value                 by its type: see {@link synod.commands.dump.ValueReader}
 *   version    2 bytes    of the format, the lowest byte first
 *   checksum   8 bytes    {@link synod.commands.dump.Crc64} of all before it, likewise
 * </pre>
 *
 * <p>Redis has several encodings for each type of value, and newer versions add others. Synod reads
 * all of them, and writes the one that every version since Redis 4 reads; for a stream, since 7.0.
 * Only fields that expire and released entries need a later one.
 *
 * <p>{@code RESTORE} is a command of the log. So what is read here depends on the payload and on
 * the limits that the log has beside it, and on nothing else. The effort is bounded: {@link
 * synod.commands.dump.PayloadInput} counts what a payload becomes when it is unpacked.
 *
 * <p>An RDB file has the same encodings. {@link synod.commands.dump.RdbReader} reads its records
 * for {@code import}, and each value in pieces, with the same {@code ValueReader}.
 */
@NullMarked
package synod.commands.dump;

import org.jspecify.annotations.NullMarked;
