package synod.replica.remote;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.util.StdConverter;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.base.Level;
import synod.paxos.Batch;
import synod.paxos.Run;

/**
 * The CBOR form of a {@link Batch}. It has the field {@code run} from {@link Level#RUNS} on, since
 * replicas of earlier versions refuse an unknown field.
 */
final class CborBatch {
  @JsonProperty private final int level;
  @JsonProperty private final long time;
  @JsonProperty private final long timeOfDay;
  @JsonProperty private final Bytes commands;

  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private @Nullable Run run;

  @JsonCreator
  private CborBatch(
      @JsonProperty("level") int level,
      @JsonProperty("time") long time,
      @JsonProperty("timeOfDay") long timeOfDay,
      @JsonProperty("commands") Bytes commands) {
    this.level = level;
    this.time = time;
    this.timeOfDay = timeOfDay;
    this.commands = commands;
  }

  static final class Writer extends StdConverter<Batch, CborBatch> {
    @Override
    public CborBatch convert(Batch batch) {
      var form = new CborBatch(batch.level(), batch.time(), batch.timeOfDay(), batch.commands());
      form.run = batch.level() < Level.RUNS ? null : batch.run();
      return form;
    }
  }

  static final class Reader extends StdConverter<CborBatch, Batch> {
    @Override
    public Batch convert(CborBatch form) {
      Invariant.check(form.run != null || form.level < Level.RUNS, "a batch lacks its run");
      Run run = form.run == null ? Run.NONE : form.run;
      return new Batch(form.level, form.time, form.timeOfDay, run, form.commands);
    }
  }
}
