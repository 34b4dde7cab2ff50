package io.akkord.table.internal.shuffle;

import io.akkord.api.internal.bytes.Varints;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The definition or repetition levels of a page, in Parquet's hybrid of run-length encoding and bit packing. */
final class Levels {
    private Levels() {}

    private static int bitsFor(int max) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(max);
    }

    static final class Decoder {
        private final ByteBuffer in;
        private final int bits;
        private int leftInRun;
        private boolean isPacked;
        private int level;
        private int pending;
        private int pendingBits;

        /** @param max the highest level. If it is 0, the page has no levels and nothing is read */
        Decoder(ByteBuffer in, int max) {
            this.in = in;
            this.bits = bitsFor(max);
            this.leftInRun = max == 0 ? Integer.MAX_VALUE : 0;
        }

        int next() {
            while (leftInRun == 0) {
                beginRun();
            }
            leftInRun--;
            return isPacked ? take(bits) : level;
        }

        private void beginRun() {
            int header = (int) Varints.next(in);
            isPacked = (header & 1) == 1;
            leftInRun = (header >>> 1) * (isPacked ? 8 : 1);
            level = isPacked ? 0 : take((bits + 7) / 8 * 8);
        }

        private int take(int count) {
            for (; pendingBits < count; pendingBits += 8) {
                pending |= (in.get() & 0xFF) << pendingBits;
            }
            int taken = pending & ((1 << count) - 1);
            pending >>>= count;
            pendingBits -= count;
            return taken;
        }
    }

    /** Writes runs only. */
    static final class Encoder {
        private final Bytes out = new Bytes();
        private final int width;
        private int level;
        private int run;

        Encoder(int max) {
            this.width = (bitsFor(max) + 7) / 8;
            out.addWord(0, Integer.BYTES);
        }

        void add(int next) {
            if (next != level) {
                endRun();
                level = next;
            }
            run++;
        }

        private void endRun() {
            if (run > 0) {
                out.addVarint(run << 1);
                out.addWord(level, width);
                run = 0;
            }
        }

        /** Returns the levels after their length, or nothing if the column has none. */
        ByteBuffer finish() {
            endRun();
            return width == 0
                    ? ByteBuffer.allocate(0)
                    : out.view().order(ByteOrder.LITTLE_ENDIAN).putInt(0, out.size() - Integer.BYTES);
        }
    }
}
