package synod.examples;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import synod.client.HeldLock;
import synod.client.SynodClient;

/** A Spring Boot application with a scheduled job. However many instances run, one does the job. */
@SpringBootApplication
@EnableScheduling
public class ScheduledJob {
  public static void main(String[] arguments) {
    SpringApplication.run(ScheduledJob.class, arguments);
  }

  @Bean
  SynodClient synod(@Value("${synod.replicas}") String[] replicas) {
    return SynodClient.connect(replicas);
  }

  /** The job. Its instance keeps the lock between two runs. */
  @Component
  static final class Report {
    private final SynodClient synod;
    private final URI storage;
    private final String name;
    private Optional<HeldLock> lock = Optional.empty();

    Report(SynodClient synod, @Value("${storage}") URI storage, @Value("${name}") String name) {
      this.synod = synod;
      this.storage = storage;
      this.name = name;
    }

    @Scheduled(fixedRate = 100)
    void run() {
      if (lock.filter(HeldLock::isHeld).isEmpty()) {
        lock = synod.lock("report", Duration.ofSeconds(5)).tryAcquire().join();
      }
      lock.ifPresent(held -> FencedStorage.write(storage, held.token(), name));
    }
  }
}
