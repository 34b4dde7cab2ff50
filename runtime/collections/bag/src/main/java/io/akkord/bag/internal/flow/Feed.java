package io.akkord.bag.internal.flow;

import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An iterator that is written as one method. What that throws passes as it is, checked or not: a user's exception is the cause of the
 * task's failure, with nothing around it.
 */
public abstract class Feed<T> implements Iterator<T> {
    private @Nullable T ahead;
    private boolean hasAhead;
    private boolean ended;

    /** The next record, which may be null, or {@link #end()}. */
    protected abstract @Nullable T advance() throws Exception;

    protected final @Nullable T end() {
        ended = true;
        return null;
    }

    @Override
    public final boolean hasNext() {
        if (!hasAhead && !ended) {
            try {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedException("cancelled between two records");
                }
                ahead = advance();
            } catch (Exception e) {
                throw Feed.<RuntimeException>unchecked(e);
            }
            hasAhead = !ended;
        }
        return hasAhead;
    }

    /** The next record, which stays the next. */
    @SuppressWarnings("NullAway") // records may be null
    public final T peek() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return ahead;
    }

    @Override
    public final T next() {
        T record = peek();
        hasAhead = false;
        return record;
    }

    public static <T> Feed<T> of(Iterator<T> records) {
        return map(records, record -> record);
    }

    public static <A, B> Feed<B> map(Iterator<A> records, RecordFunction<? super A, ? extends B> function) {
        return new Feed<>() {
            @Override
            protected @Nullable B advance() throws Exception {
                return records.hasNext() ? function.apply(records.next()) : end();
            }
        };
    }

    public static <T> Feed<T> filter(Iterator<T> records, RecordFunction<? super T, Boolean> test) {
        return new Feed<>() {
            @Override
            protected @Nullable T advance() throws Exception {
                while (records.hasNext()) {
                    T record = records.next();
                    if (test.apply(record)) {
                        return record;
                    }
                }
                return end();
            }
        };
    }

    public static <A, B> Feed<B> flatMap(Iterator<A> records, RecordFunction<A, Iterator<? extends B>> function) {
        return new Feed<>() {
            private Iterator<? extends B> inner = Collections.emptyIterator();

            @Override
            protected @Nullable B advance() throws Exception {
                while (!inner.hasNext()) {
                    if (!records.hasNext()) {
                        return end();
                    }
                    inner = function.apply(records.next());
                }
                return inner.next();
            }
        };
    }

    /** The records before the first that fails a test, which stays the next of this cursor. */
    public final Feed<T> takeWhile(Predicate<T> test) {
        Feed<T> all = this;
        return new Feed<>() {
            @Override
            protected @Nullable T advance() {
                return all.hasNext() && test.test(all.peek()) ? all.next() : end();
            }
        };
    }

    @SuppressWarnings("unchecked") // only the compiler tells checked exceptions from others
    private static <E extends Exception> RuntimeException unchecked(Exception thrown) throws E {
        throw (E) thrown;
    }
}
