/**
 * The values that all other packages share: immutable bytes, and the levels of the log with their
 * rules. This package uses no other one.
 */
@NullMarked
package synod.base;

import org.jspecify.annotations.NullMarked;
