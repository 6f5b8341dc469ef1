/** Tests of the Helm chart in {@code src/dist/chart}. They need no cluster. */
@NullMarked
package synod.chart;

import org.jspecify.annotations.NullMarked;
