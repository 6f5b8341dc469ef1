package synod.habits;

import static synod.server.RawClient.frame;

import java.io.IOException;
import java.util.List;
import synod.habits.HabitSizes.Shape;
import synod.server.RawClient;

/** Many clients at once, and clients that read late. */
final class Crowds {
  /** Valkey disconnects a subscriber that has 32 MiB of unread messages. */
  private static final int MAX_UNREAD = 24 << 20;

  private Crowds() {}

  /** One large message and some small ones are published before the first subscriber reads. */
  static void fanOut(Clients clients, HabitSizes sizes) throws IOException {
    Shape subscribers = sizes.shape(1000, 64 << 10).withAtMost(clients.most());
    RawClient publisher = clients.connect();
    List<RawClient> all = clients.connect(subscribers.count());
    for (RawClient client : all) {
      client.send(sizes.below(4) == 0 ? frame("PSUBSCRIBE", "n*") : frame("SUBSCRIBE", "news"));
    }
    clients.readEach(all, 1);

    clients.call(publisher, "PUBLISH", "news", sizes.value(subscribers.size()));
    Clients.send(publisher, 10, i -> frame("PUBLISH", "news", sizes.value(100)));

    clients.read(publisher, 10);
    clients.readEach(all, 11);
  }

  /**
   * All clients log in before the first one has its answer, as after a restart. Their replica has
   * not seen the password yet. More clients than Valkey takes at once come in waves.
   */
  static void logins(Clients clients, HabitSizes sizes) throws IOException {
    for (int left = sizes.scaled(3000); left > 0; left -= clients.most()) {
      String password = "secret" + sizes.below(Integer.MAX_VALUE);
      String[] user = {"ACL", "SETUSER", "app", "reset", "on", ">" + password, "~*", "+@all"};
      clients.call(clients.connectElsewhere(), user);
      List<RawClient> all = clients.connect(Math.min(left, clients.most()));

      for (int i = 0; i < all.size(); i++) {
        String login = frame("AUTH", "app", password) + frame("SELECT", "" + sizes.below(3));
        all.get(i).send(login + frame("INCR", "visits" + i));
      }

      clients.readEach(all, 3);
      for (RawClient client : all) {
        clients.call(client, "QUIT");
      }
      clients.close();
    }
  }

  /** Workers take large jobs at the same moment, and then one takes many in a pipeline. */
  static void largeJobs(Clients clients, HabitSizes sizes) throws IOException {
    Shape jobs = sizes.shape(80, 1_000_000);
    String job = sizes.value(jobs.size());
    RawClient producer = clients.connect();
    List<RawClient> workers = clients.connect(jobs.count());
    Clients.send(producer, jobs.count(), i -> frame("RPUSH", "jobs", job));
    clients.read(producer, jobs.count());

    for (RawClient worker : workers) {
      worker.call("BLPOP", "jobs", "0");
    }
    clients.readEach(workers, 1);

    clients.call(producer, "SET", "job", job);
    Clients.send(producer, jobs.count(), i -> frame("GETEX", "job", "EX", "100"));
    clients.read(producer, jobs.count());
  }

  /** Replies and messages wait unread while another client works, and are then read in turns. */
  static void slowReaders(Clients clients, HabitSizes sizes) throws IOException {
    Shape readers = sizes.shape(20, 200_000);
    Shape messages = sizes.shape(500, 10_000);
    int published = Math.min(messages.count(), MAX_UNREAD / (messages.size() + 100));
    RawClient worker = clients.connect();
    RawClient subscriber = clients.connect();
    clients.call(subscriber, "SUBSCRIBE", "events");
    clients.call(worker, "SET", "string", sizes.value(readers.size()));
    Clients.send(worker, readers.size() / 100, i -> frame("RPUSH", "list", sizes.value(100)));
    clients.read(worker, readers.size() / 100);
    List<RawClient> all = clients.connect(readers.count());

    for (RawClient reader : all) {
      Clients.send(reader, 10, i -> frame("GET", "string") + frame("LRANGE", "list", "0", "-1"));
    }
    Clients.send(worker, published, i -> frame("PUBLISH", "events", sizes.value(messages.size())));
    clients.read(worker, published);

    for (int turn = 0; turn < 20; turn++) {
      clients.call(worker, "INCR", "turns");
      clients.readEach(all, 1);
    }
    clients.read(subscriber, published);
  }
}
