package io.akkord.samples.orders;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the outside ledger and the results say about all orders.
 *
 * @param chargedTwice steps that happened under more than one token
 * @param lostSignals orders whose signal was acknowledged, and that still wait for it or have expired
 * @param stranded orders that have not ended
 * @param wrong orders that have ended with another result or other steps than they should
 */
record Verdict(int executions, int chargedTwice, int lostSignals, int stranded, int wrong) {

    /** Stands before the status of an order that has not ended. */
    static final String OPEN = "open: ";

    /** @param ledger a line for each execution of a step: the order, the step and the token */
    static Verdict of(Map<Order, String> results, List<String> ledger) {
        Map<String, Map<String, Set<String>>> tokens = tokensIn(ledger);
        int lost = 0;
        int stranded = 0;
        int wrong = 0;
        for (Map.Entry<Order, String> each : results.entrySet()) {
            Order order = each.getKey();
            String result = each.getValue();
            lost += order.isSignalled() && (result.equals("expired") || result.contains("waits for the signal"))
                    ? 1
                    : 0;
            if (result.startsWith(OPEN)) {
                stranded++;
            } else if (!order.isRightWith(
                    result, tokens.getOrDefault(order.name(), Map.of()).keySet())) {
                wrong++;
            }
        }
        int twice = (int) tokens.values().stream()
                .flatMap(steps -> steps.values().stream())
                .filter(all -> all.size() > 1)
                .count();
        return new Verdict(ledger.size(), twice, lost, stranded, wrong);
    }

    /** By order and step, the tokens that it has run under. */
    static Map<String, Map<String, Set<String>>> tokensIn(List<String> ledger) {
        return ledger.stream()
                .map(line -> line.split(" "))
                .collect(Collectors.groupingBy(
                        words -> words[0],
                        Collectors.groupingBy(
                                words -> words[1], Collectors.mapping(words -> words[2], Collectors.toSet()))));
    }

    boolean isClean() {
        return chargedTwice + lostSignals + stranded + wrong == 0;
    }
}
