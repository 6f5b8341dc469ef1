package synod.tools.console;

/** The details that {@code help} has and the manual leaves out. Each text fits on one screen. */
final class HelpNotes {
  static final String QUOTES =
      """
      Put a word in single quotes if it has blanks, quotes or backslashes:
        set user:1 '{"name": "Ann"}'      set note 'it\\'s'
      Double quotes have escapes: \\n \\r \\t \\a \\b \\" \\\\, and \\xHH for any byte.
      The store's commands follow the rules of redis-cli. The console's own, such as
      put, get and backup, also have escapes outside quotes:

        typed               in the store's command   in the console's command
        App\\Models\\User     as typed                 as typed
        {"name":"Ann"}      refused                  as typed
        O'Neil              refused                  as typed
        a\\ b                two words                a b
        a\\\\b                as typed                 a\\b, with a note
        a\\x41               as typed                 aA, with a note
        a\\nb                as typed                 has a line end, with a note (*)
        C:\\temp\\new.bak     as typed                 refused (*)
        "a\\d"               ad, with a note          a\\d
        a="b"               a=b, with a note         refused
        "\\0"                0, with a note           a zero byte

      (*) In a file name: as typed.
      Each refusal and note shows how to quote the word. Notes go to standard error.\
      """;

  private static final String REDIS =
      """
      Put 'redis' in front to get the store's version of a command that the console
      has too, as in 'redis get a', or to use a key that looks like an option:
      'del k --help' prints help, and 'del k --prefix' is refused.

        multi     The prompt shows (TX), and commands such as get are queued as the
                  store's. The console's own data commands, such as put, are refused.
                  A refused line, a failed watch or a lost connection aborts the whole
                  transaction. You must still end it with exec or discard.
        blpop     Blocking pops, subscriptions, monitor and synod watch wait as long
                  as the replica responds. Ctrl-C ends them.
        flushall  At a terminal it asks first, as flushdb does, unless you add --yes.
        auth      The login applies to the store's commands, not to the console's.
        reset     Restores the console's original login, and database 0.\
      """;

  private static final String LOG =
      """
      Some entries come from no client. They fill the first slots of a new cluster:
        no-op     An empty slot. A leader proposes one when it is elected, and as a
                  heartbeat while it is idle.
        ping      A command without an effect. A replica sends one, for example, to
                  open the session in which it submits its clients' commands.
        replica 5 holds 1428 MiB
                  The replica announces its memory limit for keys, not its present
                  use. The smallest limit applies to all members.\
      """;

  private static final String LOAD =
      """
      By default, 16 clients run for 10 s, with values of 100 bytes. Each client has
      one request in flight. The command reports throughput and latencies, and counts
      refused requests and unknown outcomes separately. It saves a chart in the run
      directory (SYNOD_RUN), and removes its keys (synod:load:*).\
      """;

  private static final String BENCH =
      """
      Measures a synced disk write in the run directory, and the round trip to a
      replica. It warms the store up under load, then runs 'load' with 1 client and
      with 64, and names each run's bottleneck. A replica must run on this machine.
      'stolen %' is a virtual machine's CPU steal time. If it is 5 % or more, the
      results are unreliable.\
      """;

  private HelpNotes() {}

  /** The lines that follow the usage of a command; empty for most. */
  static String on(String command) {
    return switch (command) {
      case CommandTable.REDIS -> REDIS;
      case "log" -> LOG;
      case "load" -> LOAD;
      case "bench" -> BENCH;
      default -> "";
    };
  }
}
