package io.akkord.legacy.stream;

import java.util.List;

/** What is done by key. */
public interface Operator {

    /** A reach that goes back to the begin of any stream. Several can be added. */
    long ENDLESS = 1L << 50;

    /** Takes what an operator gives. */
    interface Output {
        void emit(long time, Object record) throws Exception;

        /** Sets the record aside, or throws. */
        void failed(Object record, Exception failure);
    }

    /** With the user's functions at hand. Lists that it may change hold values that it may change. */
    interface Open {
        /** Where records are made: adds one to those that its key sends in this batch. */
        void collect(List<Cell> sent, int side, long time, Object value) throws Exception;

        /** Where the key is kept: takes one that was sent. */
        void absorb(Object key, List<Cell> kept, Cell sent, Output out) throws Exception;

        /** The watermark has passed a cell. */
        default void expired(Object key, Cell cell, Output out) throws Exception {}
    }

    /** For people. State fits all operators that say the same. */
    String shape();

    /** Whether a record that is behind the watermark would make it wrong. */
    boolean refusesLate();

    Open open();
}
