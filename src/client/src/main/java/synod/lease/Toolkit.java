package synod.lease;

import java.util.function.Function;

/**
 * The differences between the leases of Akka and those of Pekko.
 *
 * @param path of the lease in the configuration, for messages
 * @param failure makes the exception for a failed operation or a lost lease from its message
 * @param timeout makes the exception for an operation whose outcome is not known in time
 */
public record Toolkit(
    String path,
    Function<String, RuntimeException> failure,
    Function<String, RuntimeException> timeout) {}
