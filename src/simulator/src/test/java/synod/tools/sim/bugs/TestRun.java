package synod.tools.sim.bugs;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.LongFunction;
import synod.base.Invariant;
import synod.server.SimulatedFixture;

/**
 * Runs a test of a {@link SimulatedFixture}, such as {@code synod.server.GatesTest#name}, in a
 * world with any seed. An assertion that fails has the name {@code test}.
 */
public final class TestRun implements LongFunction<List<String>> {
  private final Class<?> type;
  private final Method test;

  public TestRun(String name) throws ReflectiveOperationException {
    this.type = Class.forName(name.substring(0, name.indexOf('#')));
    this.test = type.getMethod(name.substring(name.indexOf('#') + 1));
  }

  @Override
  public List<String> apply(long seed) {
    try {
      SimulatedFixture fixture = (SimulatedFixture) type.getConstructor().newInstance();
      fixture.seed = seed;
      fixture.startWorld();
      test.invoke(fixture);
      return List.of();
    } catch (InvocationTargetException e) {
      String name = e.getCause() instanceof Invariant.Violation broken ? broken.label() : "test";
      return List.of(name, String.valueOf(e.getCause()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
