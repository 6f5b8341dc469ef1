package synod.benchmarks.redis;

/** One operation of a typical application, as commands in one pipeline. */
public enum Shape {
  SET,
  GET,
  /** {@code SET} and {@code GET} alternate, as from threads that share a connection. */
  MIXED,
  /** A web session is read, changed and renewed. */
  SESSION,
  /** A token bucket as a script. */
  LIMITER,
  /** A job is added, taken and finished. */
  JOB;

  public static final String LIMITER_SCRIPT =
      """
      local now = redis.call('TIME')
      local ms = now[1] * 1000 + math.floor(now[2] / 1000)
      local bucket = redis.call('HMGET', KEYS[1], 'tokens', 'at')
      local elapsed = ms - (tonumber(bucket[2]) or ms)
      local tokens = math.min(100, (tonumber(bucket[1]) or 100) + elapsed / 100)
      local ok = tokens >= 1
      redis.call('HSET', KEYS[1], 'tokens', math.floor(ok and tokens - 1 or tokens), 'at', ms)
      redis.call('PEXPIRE', KEYS[1], 60000)
      return ok and 1 or 0
      """;

  private static final String VALUE = "v".repeat(100);

  /** Adds an operation to the client's pipeline, in which it has this position. */
  void send(BlockingClient client, int key, int position, String limiterSha) {
    switch (this) {
      case SET -> client.send("SET", "s" + key, VALUE);
      case GET -> client.send("GET", "s" + key);
      case MIXED -> (position % 2 == 0 ? SET : GET).send(client, key, position, limiterSha);
      case SESSION -> {
        client.send("HGETALL", "h" + key);
        client.send("HSET", "h" + key, "user", Integer.toString(key), "data", VALUE);
        client.send("EXPIRE", "h" + key, "600");
      }
      case LIMITER -> client.send("EVALSHA", limiterSha, "1", "b" + key);
      case JOB -> {
        client.send("LPUSH", "waiting", key + VALUE);
        client.send("LMOVE", "waiting", "busy", "RIGHT", "LEFT");
        client.send("RPOP", "busy");
      }
    }
  }
}
