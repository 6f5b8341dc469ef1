package synod.habits;

import java.io.IOException;

/** A way in which programs use a server. Equal sizes give equal replies at each correct server. */
public enum Habit {
  WRITES_AND_READS_IN_A_PIPELINE(Pipelines::writesAndReads),
  WRITES_AND_READS_IN_A_TRANSACTION(Pipelines::transaction),
  READS_IN_A_PIPELINE(Pipelines::reads),
  SMALL_COMMANDS_IN_PIPELINES(Pipelines::smallCommands),
  FAN_OUT(Crowds::fanOut),
  STORM_OF_LOGINS(Crowds::logins),
  SLOW_READERS(Crowds::slowReaders),
  SCANS_UNDER_CHANGE(ChangingData::scans),
  SMALL_CHANGES_OF_LARGE_VALUES(ChangingData::largeValues),
  LARGE_JOBS(Crowds::largeJobs);

  private final Program program;

  private interface Program {
    void run(Clients clients, HabitSizes sizes) throws IOException;
  }

  Habit(Program program) {
    this.program = program;
  }

  /** The server must be empty. */
  public void run(Clients clients, HabitSizes sizes) throws IOException {
    program.run(clients, sizes);
  }
}
