package io.akkord.samples.clicks;

import java.time.Instant;

/** A user has spent something. */
public record Click(String user, Instant time, long cents) {

    /** Written by hand, so that Akkord reads what it has not made. */
    public String json() {
        return "{\"user\":\"" + user + "\",\"time\":\"" + time + "\",\"cents\":" + cents + "}";
    }
}
