package synod.commands.geo;

import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reals;
import synod.commands.Reply;

/** A point on the earth, in degrees. */
record Position(double longitude, double latitude) {
  static final double MAX_LONGITUDE = 180;

  /** The square map of EPSG:3857 ends here. */
  static final double MAX_LATITUDE = 85.05112878;

  /** In meters. */
  static final double EARTH_RADIUS = 6372797.560856;

  private static final double RADIANS_PER_DEGREE = Math.PI / 180;
  private static final int DECIMALS = 17;

  /** Reads a longitude at this index, and a latitude after it. */
  static Position parse(Arguments arguments, int index) {
    double longitude = arguments.real(index);
    double latitude = arguments.real(index + 1);
    if (Math.abs(longitude) > MAX_LONGITUDE || Math.abs(latitude) > MAX_LATITUDE) {
      throw CommandError.of(
          "invalid longitude,latitude pair " + quoted(longitude) + "," + quoted(latitude));
    }
    return new Position(longitude, latitude);
  }

  private static String quoted(double degrees) {
    return Double.isFinite(degrees)
        ? Reals.rounded(degrees, 6).toPlainString()
        : degrees > 0 ? "inf" : "-inf";
  }

  static double radians(double degrees) {
    return degrees * RADIANS_PER_DEGREE;
  }

  static double degrees(double radians) {
    return radians / RADIANS_PER_DEGREE;
  }

  /** The nearest position that the map has. */
  Position onMap() {
    return new Position(longitude, Math.max(-MAX_LATITUDE, Math.min(MAX_LATITUDE, latitude)));
  }

  /** The length of the great circle in meters, by the haversine formula. */
  double distanceTo(Position other) {
    double across = StrictMath.sin((radians(other.longitude) - radians(longitude)) / 2);
    if (across == 0) {
      return distanceOfLatitudes(other);
    }
    double from = radians(latitude);
    double to = radians(other.latitude);
    double along = StrictMath.sin((to - from) / 2);
    double haversine = along * along + StrictMath.cos(from) * StrictMath.cos(to) * across * across;
    return 2 * EARTH_RADIUS * StrictMath.asin(Math.min(1, Math.sqrt(haversine)));
  }

  /** The meters from north to south. */
  double distanceOfLatitudes(Position other) {
    return EARTH_RADIUS * Math.abs(radians(other.latitude) - radians(latitude));
  }

  Reply reply() {
    return Reply.array(reply(longitude), reply(latitude));
  }

  private static Reply reply(double degrees) {
    return new Reply.RealText(
        Bytes.utf8(Reals.rounded(degrees, DECIMALS).stripTrailingZeros().toPlainString()));
  }
}
