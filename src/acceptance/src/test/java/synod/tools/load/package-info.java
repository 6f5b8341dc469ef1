/**
 * Tests of the load generator. Only {@code LoadRunTest} uses the clock; its servers answer what the
 * test says.
 */
@NullMarked
package synod.tools.load;

import org.jspecify.annotations.NullMarked;
