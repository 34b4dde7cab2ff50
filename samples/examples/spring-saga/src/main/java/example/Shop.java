package example;

import io.akkord.api.EffectToken;
import io.akkord.api.Step;
import org.springframework.stereotype.Service;

/** Simulates a warehouse and a payment provider. */
@Service
public class Shop {

    @Step("reserve")
    public String reserve(String order) {
        return send("reserve " + order);
    }

    @Step("release")
    public String release(String order) {
        return send("release " + order);
    }

    @Step("charge")
    public String charge(String order, int cents) {
        if (cents > 10_000) {
            throw new IllegalArgumentException("card declined");
        }
        return send("charge " + order);
    }

    @Step("refund")
    public String refund(String order) {
        return send("refund " + order + " if it was charged");
    }

    private String send(String request) {
        // A real client would send the token as the idempotency key of the request.
        String token = EffectToken.current().text();
        System.out.println(request + ", token " + token);
        return token;
    }
}
