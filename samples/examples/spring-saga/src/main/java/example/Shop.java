package example;

import io.akkord.api.EffectToken;
import org.springframework.stereotype.Service;

/** Simulates a warehouse and a payment provider. */
@Service
public class Shop {

    public String reserve(String order) {
        return send("reserve " + order);
    }

    public String release(String order) {
        return send("release " + order);
    }

    public String charge(String order, int cents) {
        if (cents > 10_000) {
            throw new IllegalArgumentException("card declined");
        }
        return send("charge " + order);
    }

    private String send(String request) {
        // A real client would send the token as the idempotency key of the request.
        String token = EffectToken.current().text();
        System.out.println(request + ", token " + token);
        return token;
    }
}
