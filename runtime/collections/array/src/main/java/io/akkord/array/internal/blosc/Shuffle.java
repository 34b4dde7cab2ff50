package io.akkord.array.internal.blosc;

/** Undoes what makes numbers easier to compress: bytes, or bits, sorted by their place in the element. */
final class Shuffle {

    private Shuffle() {}

    /**
     * All first bytes, all second bytes and so on, back into elements; what is left behind the last whole one stays.
     */
    static void bytesBack(byte[] sorted, int width, byte[] to, int at) {
        int count = sorted.length / width;
        for (int part = 0; part < width; part++) {
            int from = part * count;
            for (int i = 0, target = at + part; i < count; i++, target += width) {
                to[target] = sorted[from + i];
            }
        }
        int whole = count * width;
        System.arraycopy(sorted, whole, to, at + whole, sorted.length - whole);
    }

    /**
     * All lowest bits of the first bytes, all next ones and so on, back into elements, if their number divides by 8.
     */
    static void bitsBack(byte[] sorted, int width, byte[] to, int at) {
        int count = sorted.length / width;
        int whole = count % 8 == 0 ? count * width : 0;
        int row = count / 8;
        for (int part = 0; part < width && whole > 0; part++) {
            for (int eight = 0; eight < row; eight++) {
                long bits = 0;
                for (int bit = 0; bit < 8; bit++) {
                    bits |= Byte.toUnsignedLong(sorted[(8 * part + bit) * row + eight]) << (8 * bit);
                }
                bits = turned(bits);
                for (int i = 0; i < 8; i++) {
                    to[at + (8 * eight + i) * width + part] = (byte) (bits >>> (8 * i));
                }
            }
        }
        System.arraycopy(sorted, whole, to, at + whole, sorted.length - whole);
    }

    /** A square of 8 times 8 bits, rows for columns: squares of 1, then of 2, then of 4 change places. */
    private static long turned(long bits) {
        long turned = bits;
        long other = (turned ^ (turned >>> 7)) & 0x00AA00AA00AA00AAL;
        turned ^= other ^ (other << 7);
        other = (turned ^ (turned >>> 14)) & 0x0000CCCC0000CCCCL;
        turned ^= other ^ (other << 14);
        other = (turned ^ (turned >>> 28)) & 0x00000000F0F0F0F0L;
        return turned ^ other ^ (other << 28);
    }
}
