package io.akkord.samples.sweep;

import io.akkord.Sweep;
import io.akkord.api.EffectToken;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A fake of the services that a holiday is booked with. Each booking is stored under the token of its effect. */
public final class Providers {
    private final boolean hasBug;
    private final Map<String, String> bookings = new LinkedHashMap<>();
    private int requests;

    /** @param hasBug whether the payment ignores its token, so that every attempt charges the card */
    public Providers(boolean hasBug) {
        this.hasBug = hasBug;
    }

    public String book(String item) {
        return store(item, EffectToken.current().text());
    }

    public String charge() {
        return store(
                "payment",
                hasBug ? "request-" + ++requests : EffectToken.current().text());
    }

    private String store(String item, String key) {
        return Sweep.request("the " + item + " service", () -> bookings.computeIfAbsent(key, isNew -> item));
    }

    /** Does nothing if the item was never booked. */
    public boolean release(String item) {
        return Sweep.request("the " + item + " service", () -> bookings.values().remove(item));
    }

    public List<String> booked() {
        return List.copyOf(bookings.values());
    }
}
