/**
 * The client's side of the Redis protocol (RESP), for the Java client and for Synod's tools. It is
 * no part of the API for applications, and may change in any version.
 */
@NullMarked
package synod.client.resp;

import org.jspecify.annotations.NullMarked;
