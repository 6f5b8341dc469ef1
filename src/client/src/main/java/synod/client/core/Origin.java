package synod.client.core;

/**
 * What an operator sees of a client, in {@code CLIENT LIST} and in the owners of its locks.
 *
 * @param process as {@code pid@host}
 * @param version of this library
 */
public record Origin(String process, String version) {
  static final String LIBRARY = "synod-java";

  /** A replica refuses names with spaces or other characters than ASCII. */
  public Origin {
    process = process.replaceAll("[^!-~]", "?");
  }
}
