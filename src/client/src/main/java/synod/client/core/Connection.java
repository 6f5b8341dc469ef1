package synod.client.core;

import java.util.List;

/** A connection to one replica. No method blocks, or calls the listener. */
public interface Connection {
  /**
   * Sends a request, after {@link Listener#opened}.
   *
   * @param isAlone whether all earlier requests have their replies
   */
  void send(List<byte[]> words, boolean isAlone);

  /** Also ends an attempt to connect. */
  void close();

  /** The events of a connection, in their order. */
  interface Listener {
    /** The connection is made, encrypted and logged in. */
    void opened();

    /** A part of a long value has arrived. */
    void receiving();

    /** A whole value has arrived: see {@link Replies}. */
    void received(Object value);

    void failed(Fault fault, String reason);
  }

  /** Why a connection has ended, or was never made. */
  enum Fault {
    /** Nothing listens at the address, or the name is unknown. */
    UNREACHABLE,
    /** The replica needs TLS or another login, or one side rejects a certificate. */
    REJECTED,
    /** The replica has not served a request in time. */
    SILENT,
    BROKEN
  }
}
