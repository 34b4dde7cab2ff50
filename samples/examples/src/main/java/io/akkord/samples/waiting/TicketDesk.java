package io.akkord.samples.waiting;

import io.akkord.api.Session;

/** An entity: every program that names the desk draws from the same numbers, also after a restart. */
public final class TicketDesk {

    private int last;

    public int next() {
        return ++last;
    }

    /** A customer who asks again, for example after a time-out, gets the same number. */
    public static int draw(Session akkord, String customer) {
        return akkord.entity("desk", TicketDesk::new).callOnce(customer, TicketDesk::next);
    }
}
