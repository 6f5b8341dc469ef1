package synod.tools.svg;

/** A position in a picture, measured from the upper left corner. */
public record Point(double x, double y) {}
