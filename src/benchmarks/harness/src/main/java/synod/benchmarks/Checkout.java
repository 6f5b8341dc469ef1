package synod.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A built checkout of Synod whose replicas a benchmark starts.
 *
 * @param isBaseline whether it is the checkout that {@code --against} names
 */
public record Checkout(Path home, boolean isBaseline) {
  static Checkout baseline(String directory) {
    Path home = Path.of(directory).toAbsolutePath().normalize();
    if (!Files.isRegularFile(home.resolve("target/synod.jar"))) {
      throw new Options.Invalid("--against needs a built checkout: no target/synod.jar in " + home);
    }
    return new Checkout(home, true);
  }

  /** The title of a row or column. That of the baseline ends with the name of its directory. */
  public String title(String name) {
    return isBaseline ? name + " (" + home.getFileName() + ")" : name;
  }
}
