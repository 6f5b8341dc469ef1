package synod.process.limits;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import synod.process.Await;

/** Clients that take all the memory they can get, and come back when they are disconnected. */
final class Hoarders implements AutoCloseable {
  private final int port;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final List<Thread> threads = new ArrayList<>();
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  private interface Habit {
    void follow(InputStream in, OutputStream out) throws IOException;
  }

  Hoarders(int port) {
    this.port = port;
  }

  static String request(String... arguments) {
    StringBuilder frame = new StringBuilder("*" + arguments.length + "\r\n");
    for (String argument : arguments) {
      frame.append('$').append(argument.length()).append("\r\n").append(argument).append("\r\n");
    }
    return frame.toString();
  }

  /** Each sends these bytes once, and reads nothing. It does not notice if it is disconnected. */
  void deaf(int clients, String requests) {
    byte[] bytes = requests.getBytes(ISO_8859_1);
    start(
        clients,
        (in, out) -> {
          out.write(bytes);
          end.join();
        });
  }

  /** Each sends these bytes again and again, and reads nothing. */
  void flooding(int clients, String requests) {
    byte[] bytes = requests.getBytes(ISO_8859_1);
    start(
        clients,
        (in, out) -> {
          while (!end.isDone()) {
            out.write(bytes);
          }
        });
  }

  /** Each sends one request after the other, whose reply is one line. */
  void busy(int clients, IntFunction<String> requests) {
    start(
        clients,
        (in, out) -> {
          for (int i = 0; !end.isDone(); i++) {
            out.write(requests.apply(i).getBytes(ISO_8859_1));
            for (int next = in.read(); next != '\n'; next = in.read()) {
              if (next < 0) {
                return;
              }
            }
          }
        });
  }

  private void start(int clients, Habit habit) {
    for (int i = 0; i < clients; i++) {
      Thread thread = new Thread(() -> run(habit), "hoarder");
      threads.add(thread);
      thread.start();
    }
  }

  private void run(Habit habit) {
    while (!end.isDone()) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        open.add(socket);
        if (!end.isDone()) {
          habit.follow(socket.getInputStream(), socket.getOutputStream());
        }
      } catch (IOException disconnected) {
        open.removeIf(Socket::isClosed);
      }
    }
  }

  @Override
  public void close() throws IOException {
    end.complete(null);
    for (Socket socket : open) {
      socket.close();
    }
    Await.until("the hoarders end", () -> threads.stream().noneMatch(Thread::isAlive), () -> "");
  }
}
