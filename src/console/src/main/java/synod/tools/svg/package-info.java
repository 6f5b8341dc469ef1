/**
 * A small writer for SVG pictures without external files.
 *
 * <p>PURE: no files, threads or clocks.
 */
@org.jspecify.annotations.NullMarked
package synod.tools.svg;
