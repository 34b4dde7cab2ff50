package io.akkord.execution.result;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The results of one graph by the numbers of their tasks, which follow each other closely: in pages, so that a result costs no
 * entry of its own, and a page is given back with its last result. Safe for use by several threads, without locks.
 */
final class GraphResults {

    private static final int PAGE_BITS = 6;
    private static final int PAGE = 1 << PAGE_BITS;

    private static final class Page extends AtomicReferenceArray<@Nullable HeldResult> {

        private static final long serialVersionUID = 1;
        private static final int GONE = -1;

        /** Results in the page, or about to be; {@link #GONE} once it has been given back. */
        private final AtomicInteger held = new AtomicInteger();

        private Page() {
            super(PAGE);
        }

        private boolean enter() {
            return held.getAndUpdate(count -> count == GONE ? GONE : count + 1) != GONE;
        }

        /** Whether the page is to be given back. */
        private boolean leave() {
            return held.decrementAndGet() == 0 && held.compareAndSet(0, GONE);
        }
    }

    private final Map<Integer, Page> pages = new ConcurrentHashMap<>();

    /** Copies of parts, by {@link StoredParts#key}. */
    final Map<Long, HeldResult> parts = new ConcurrentHashMap<>();

    @Nullable
    HeldResult get(int task) {
        Page page = pages.get(task >> PAGE_BITS);
        return page == null ? null : page.get(task & (PAGE - 1));
    }

    /** Puts a result in place of one that was there; that one, or null. */
    @Nullable
    HeldResult put(int task, HeldResult result) {
        Page page = enter(task >> PAGE_BITS);
        HeldResult before = page.getAndSet(task & (PAGE - 1), result);
        if (before != null) {
            left(task, page);
        }
        return before;
    }

    private Page enter(int number) {
        Page page = pages.get(number);
        while (page == null || !page.enter()) {
            if (page != null) {
                pages.remove(number, page);
            }
            page = pages.computeIfAbsent(number, n -> new Page());
        }
        return page;
    }

    /** Takes a result out; null if there is none. */
    @Nullable
    HeldResult remove(int task) {
        Page page = pages.get(task >> PAGE_BITS);
        HeldResult result = page == null ? null : page.getAndSet(task & (PAGE - 1), null);
        if (page != null && result != null) {
            left(task, page);
        }
        return result;
    }

    /** Takes out this result; false if it is not there any more. */
    boolean remove(int task, HeldResult result) {
        Page page = pages.get(task >> PAGE_BITS);
        if (page == null || !page.compareAndSet(task & (PAGE - 1), result, null)) {
            return false;
        }
        left(task, page);
        return true;
    }

    private void left(int task, Page page) {
        if (page.leave()) {
            pages.remove(task >> PAGE_BITS, page);
        }
    }

    /** Returns the encoded bytes of all results, wherever they are. */
    long bytes() {
        long bytes = parts.values().stream().mapToLong(HeldResult::size).sum();
        for (Page page : pages.values()) {
            for (int i = 0; i < PAGE; i++) {
                HeldResult result = page.get(i);
                bytes += result == null ? 0 : result.size();
            }
        }
        return bytes;
    }

    /** Takes out everything. */
    void clear(Consumer<HeldResult> taken) {
        parts.values().forEach(taken);
        parts.clear();
        pages.forEach((number, page) -> {
            for (int i = 0; i < PAGE; i++) {
                HeldResult result = remove(number << PAGE_BITS | i);
                if (result != null) {
                    taken.accept(result);
                }
            }
        });
    }
}
