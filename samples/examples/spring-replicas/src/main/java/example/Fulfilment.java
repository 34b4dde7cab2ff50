package example;

import io.akkord.api.EffectToken;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;

/** The workflow of an order. Any replica may run each of its steps. */
@Service
public class Fulfilment {

    private final Session akkord;
    private final Path ledger;

    public Fulfilment(Session akkord, @Value("${shop.ledger:ledger.txt}") String ledger) {
        this.akkord = akkord;
        this.ledger = Path.of(ledger);
    }

    @Workflow("order")
    public String run(String order, boolean covered) {
        step(order, "reserve");
        if (!covered) {
            step(order, "release");
            return "declined 51";
        }
        byte[] receipt = step(order, "charge");
        boolean approved = akkord.compute(Task.awaiting("approved", Boolean.class));
        if (!Arrays.equals(receipt, replyTo(order, "charge"))) {
            throw new IllegalStateException("the receipt of " + order + " has changed");
        }
        if (approved) {
            step(order, "ship");
            return "shipped";
        }
        step(order, "refund");
        step(order, "release");
        return "rejected";
    }

    private byte[] step(String order, String action) {
        return akkord.compute(Task.call(this::send, order, action));
    }

    /** Simulates an external system, which logs each request with its token and replies with 100 KB. */
    @Step("send")
    public byte[] send(String order, String action) throws IOException {
        String line = order + " " + action + " " + EffectToken.current().text() + "\n";
        Files.writeString(ledger, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return replyTo(order, action);
    }

    private static byte[] replyTo(String order, String action) {
        byte[] reply = new byte[100_000];
        new Random((order + action).hashCode()).nextBytes(reply);
        return reply;
    }
}
