package synod.commands.geo;

import java.math.BigDecimal;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reply;

/** The units of distances. */
enum Unit {
  M(1),
  KM(1000),
  FT(0.3048),
  MI(1609.34);

  private static final int DECIMALS = 4;
  private static final int SCALE = 10_000;

  private final double meters;

  Unit(double meters) {
    this.meters = meters;
  }

  static Unit parse(Arguments arguments, int index) {
    return arguments
        .choice(index, values())
        .orElseThrow(() -> CommandError.of("unsupported unit provided. please use M, KM, FT, MI"));
  }

  double toMeters(double length) {
    return length * meters;
  }

  double fromMeters(double distance) {
    return distance / meters;
  }

  /** A distance in meters as a text in this unit, also in RESP3. */
  Reply reply(double distance) {
    long scaled = (long) Math.rint(fromMeters(distance) * SCALE);
    return Reply.text(BigDecimal.valueOf(scaled, DECIMALS).toPlainString());
  }
}
