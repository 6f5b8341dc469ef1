package synod.server.differential;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * The templates of {@link DifferentialFixture}, for others. An argument has a char for each byte.
 */
public final class RandomRequests {
  private final List<Family> families;

  public RandomRequests() throws IOException {
    families = Family.readAll();
  }

  /** Makes requests that belong together. Rising seeds go through the families in turn. */
  public Supplier<List<List<String>>> sequence(long seed) {
    Generator generator = new Generator(2 * seed + seed / families.size() % 2, families);
    return () -> arguments(generator.step().requests());
  }

  /** The requests of one template, which may use the common variables. */
  public List<List<String>> draw(String template, SplittableRandom random) {
    Family.Line line = new Family.Line(Family.Use.ALONE, RequestTemplate.parse(template));
    return arguments(line.draw(random, families.get(0)));
  }

  private static List<List<String>> arguments(List<Request> requests) {
    return requests.stream().map(Request::arguments).toList();
  }
}
