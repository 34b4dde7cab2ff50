package example;

import io.akkord.api.*;
import java.math.BigInteger;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.*;

/** Counts primes. A count that was accepted goes on when the service is killed and started again. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public record PrimeService(Session akkord) {

    @PutMapping("/counts/{name}")
    CompletionStage<GraphStatus> start(@PathVariable String name, @RequestParam long below) {
        var parts = LongStream.range(0, 16)
                .mapToObj(part -> Task.call(PrimeService::count, below * part / 16, below * (part + 1) / 16));
        return akkord.submit(name, Task.reduce(parts.toList(), 4, Long::sum)).status();
    }

    @GetMapping("/counts/{name}")
    CompletionStage<Long> result(@PathVariable String name) {
        return akkord.attach(name, Long.class).result();
    }

    public static long count(long from, long to) {
        return LongStream.range(from, to).filter(n -> BigInteger.valueOf(n).isProbablePrime(64)).count();
    }

    public static void main(String[] args) {
        SpringApplication.run(PrimeService.class, args);
    }
}
