package io.akkord;

import io.akkord.api.EffectToken;
import io.akkord.api.Task;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/** LedgerSteps of workflows that write what they do into one ledger. */
final class LedgerSteps {

    static final List<String> LEDGER = new CopyOnWriteArrayList<>();

    /** The steps that fail while their names are here. */
    static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();

    static final List<String> TOKENS = new CopyOnWriteArrayList<>();

    static final Semaphore GO_ON = new Semaphore(0);

    private LedgerSteps() {}

    static void reset(String... broken) {
        LEDGER.clear();
        TOKENS.clear();
        BROKEN.clear();
        BROKEN.addAll(List.of(broken));
    }

    public static String act(String what) throws IOException {
        TOKENS.add(what + " " + EffectToken.current().text());
        if (BROKEN.contains(what)) {
            throw new FileNotFoundException(what);
        }
        LEDGER.add(what);
        return what;
    }

    static Task<String> step(String what) {
        return Task.call(LedgerSteps::act, what).effect();
    }

    static Task<String> signal(String name) {
        return Task.awaiting(name, String.class);
    }
}
