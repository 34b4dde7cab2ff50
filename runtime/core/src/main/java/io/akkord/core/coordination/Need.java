package io.akkord.core.coordination;

import io.akkord.api.Limit;

/**
 * One place of a limit, a rate or a lock.
 *
 * @param counter what is counted together
 * @param size how many places there are, as far as this holder is concerned
 * @param periodMillis of a rate: the place is free again so long after its try began. 0 if it is held until it is given back
 */
public record Need(String counter, int size, long periodMillis) {

    public static Need of(Limit limit) {
        String kind = limit.period().isZero() ? "limit " : "rate " + limit.period() + " ";
        return new Need(kind + limit.name(), limit.size(), limit.period().toMillis());
    }

    boolean isRate() {
        return periodMillis > 0;
    }
}
