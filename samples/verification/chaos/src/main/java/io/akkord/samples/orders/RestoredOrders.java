package io.akkord.samples.orders;

import io.akkord.api.Session;
import io.akkord.cluster.node.ClusterAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finishes the orders of a backup on a restored cluster. It does not compare tokens, because a step that ran while the backup
 * was taken may run again under a new one.
 */
public final class RestoredOrders {

    private final List<Customer> counted;
    private final List<Customer> open;
    private final Path ledger;
    private final Patience patience = new Patience();
    private volatile List<Customer> customers = List.of();

    RestoredOrders(List<Customer> counted, List<Customer> open, Path ledger) {
        this.counted = counted;
        this.open = open;
        this.ledger = ledger;
    }

    /** Returns the file that the steps write, which must be restored together with the cluster. */
    public Path ledger() {
        return ledger;
    }

    /** Waits for the orders and the tally, and returns the violations. */
    public List<String> finish(ClusterAccess restored) throws InterruptedException, IOException {
        customers = open.stream().map(each -> each.of(restored)).toList();
        for (Customer customer : customers) {
            customer.call();
        }
        Session session = restored.session();
        patience.tell(() -> session.signal(Customer.TALLY, "sold", -1, "the end"));
        patience.ask(() -> session.attach(Customer.TALLY).await());

        Map<String, Map<String, Set<String>>> tokens = Verdict.tokensIn(Files.readAllLines(ledger));
        List<String> violations = new ArrayList<>();
        customers.forEach(each -> each.order().violation(each.result(), tokens).ifPresent(violations::add));
        counted.forEach(each -> each.unbookedSignal(tokens).ifPresent(violations::add));
        customers.forEach(each -> each.unbookedSignal(tokens).ifPresent(violations::add));
        return violations;
    }

    /** Returns the names of the graphs that {@link #finish} waits for. */
    public List<String> graphs() {
        return Stream.concat(open.stream().map(each -> each.order().name()), Stream.of(Customer.TALLY))
                .toList();
    }

    /** Describes how far {@link #finish} has come. Any thread may ask. */
    public String progress() {
        return customers.stream()
                        .map(each -> each.order().name() + ": " + each.result())
                        .toList()
                + " " + patience.lastTrouble();
    }
}
