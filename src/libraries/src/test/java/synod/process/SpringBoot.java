package synod.process;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Properties;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.PropertiesPropertySource;

/** Applications in this JVM, whose connections Spring Boot makes from their properties. */
final class SpringBoot {
  private SpringBoot() {}

  /** Takes the text of {@code application.properties}, and classes with further beans. */
  static ConfigurableApplicationContext start(String properties, Class<?>... configurations) {
    Properties parsed = new Properties();
    try {
      parsed.load(new StringReader(properties));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var context = new AnnotationConfigApplicationContext();
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new PropertiesPropertySource("application", parsed));
    for (Class<?> configuration : configurations) {
      context.register(configuration);
    }
    context.register(DataRedisAutoConfiguration.class);
    context.refresh();
    return context;
  }
}
