package io.akkord.samples.waiting;

import io.akkord.api.GraphHandle;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.List;
import java.util.Map;

/** Each night a stock is valued by the prices that somebody else has published last. */
public final class NightlyValuation {

    private NightlyValuation() {}

    public static long value(List<String> stock, Map<String, Long> prices) {
        return stock.stream().mapToLong(item -> prices.getOrDefault(item, 0L)).sum();
    }

    public static GraphHandle<Void> start(Session akkord, List<String> stock) {
        Task<Map<String, Long>> prices = akkord.published("prices");
        Task<Long> value = Task.combine(NightlyValuation::value, akkord.scatter(stock), prices);
        return akkord.schedule("valuation", Schedule.every("0 3 * * *"), value);
    }
}
