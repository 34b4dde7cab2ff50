package example;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Spring chooses the versions of Jackson, SLF4J and Logback here, and configures them. */
@SpringBootApplication
public class Program {

    @Bean(destroyMethod = "close")
    Session akkord() {
        return Akkord.local();
    }

    public static List<Integer> squares(int first, int second) {
        return List.of(first * first, second * second);
    }

    public static void main(String[] args) throws Exception {
        try (ConfigurableApplicationContext spring = SpringApplication.run(Program.class, args)) {
            List<Integer> squares = spring.getBean(Session.class).compute(Task.call(Program::squares, 2, 3));
            LoggerFactory.getLogger(Program.class).info("computed {}", spring.getBean(ObjectMapper.class).writeValueAsString(squares));
        }
    }
}
