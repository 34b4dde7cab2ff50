package io.akkord.image.feature;

/**
 * Holds ORB key points (Rublee et al., 2011), which are distinctive locations that can be matched between images.
 * Element {@code i} of each float array describes key point {@code i}.
 *
 * @param x the column of each point in pixels
 * @param y the row of each point in pixels
 * @param sizes the diameter of each point's neighborhood in pixels
 * @param angles the orientation of each point in degrees
 * @param strengths the corner response of each point
 * @param descriptors 32 bytes per point, which are compared by Hamming distance
 */
public record KeyPoints(float[] x, float[] y, float[] sizes, float[] angles, float[] strengths, byte[] descriptors) {

    /** Specifies the size of one descriptor in bytes. */
    public static final int DESCRIPTOR_BYTES = 32;

    /** Returns the number of key points. */
    public int count() {
        return x.length;
    }

    /**
     * Returns the Hamming distance, from 0 to 256, between the descriptors of a point in this set and a point in
     * another set.
     */
    public int distance(int point, KeyPoints others, int other) {
        int bits = 0;
        for (int i = 0; i < DESCRIPTOR_BYTES; i++) {
            int mine = descriptors[point * DESCRIPTOR_BYTES + i];
            bits += Integer.bitCount((mine ^ others.descriptors[other * DESCRIPTOR_BYTES + i]) & 0xff);
        }
        return bits;
    }

    @Override
    public String toString() {
        return "KeyPoints[" + count() + "]";
    }
}
