package io.akkord.samples.futures;

import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Session;
import io.akkord.api.Stateful;
import java.util.List;

/** An ordinary class as a stateful object. */
public final class Account {

    private long cents;

    public long book(long amount) {
        if (cents + amount < 0) {
            throw new IllegalStateException("the account has only " + cents + " cents");
        }
        cents += amount;
        return cents;
    }

    public long balance() {
        return cents;
    }

    /** The balance after all amounts that are covered. Started again under its name, it books none twice. */
    public static long bookAll(Session akkord, String name, List<Long> amounts) {
        try (OpenGraph graph = akkord.open(GraphOptions.DEFAULT.withId(name)).replayingCalls()) {
            Stateful<Account> account = graph.stateful("account", Account::new);
            amounts.forEach(amount -> account.call(Account::book, amount));
            return account.call(Account::balance).await();
        }
    }
}
