package io.akkord.persistence.leveldb;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A key of Akka's LevelDB journal, big-endian: number of the persistence id (4), sequence number (8), mapping id (4); Akka
 * appends four zero bytes. Events have mapping id 0. Sequence number 0 of an id holds its highest sequence number; id
 * number 1 maps numbers (as mapping id, from 10) to persistence ids. Other mapping ids are deletion marks of Akka before
 * 2.4, which deleted single events; there are none in our journals.
 */
record LevelDbKey(int id, long sequenceNumber, int mapping) {

    static final int LENGTH = 20;
    static final int READ_LENGTH = 16;
    private static final int ID_OF_IDS = 1;
    static final int FIRST_ID = 10;

    static LevelDbKey of(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new LevelDbKey(in.getInt(), in.getLong(), in.getInt());
    }

    static LevelDbKey counter(int id) {
        return new LevelDbKey(id, 0, 0);
    }

    static LevelDbKey event(int id, long sequenceNumber) {
        return new LevelDbKey(id, sequenceNumber, 0);
    }

    static LevelDbKey id(int number) {
        return new LevelDbKey(ID_OF_IDS, 0, number);
    }

    static LevelDbKey firstId() {
        return id(FIRST_ID);
    }

    boolean namesAnId() {
        return id == ID_OF_IDS;
    }

    boolean isEvent() {
        return mapping == 0;
    }

    byte[] toBytes() {
        return followedBy("");
    }

    /** The bytes of this key, and then those of a text in ASCII. */
    byte[] followedBy(String text) {
        byte[] bytes = new byte[LENGTH + text.length()];
        put(bytes, 0, Integer.BYTES, id);
        put(bytes, Integer.BYTES, Long.BYTES, sequenceNumber);
        put(bytes, Integer.BYTES + Long.BYTES, Integer.BYTES, mapping);
        if (!text.isEmpty()) {
            System.arraycopy(text.getBytes(StandardCharsets.US_ASCII), 0, bytes, LENGTH, text.length());
        }
        return bytes;
    }

    /** Writes the lowest bytes of a number, big-endian. */
    static void put(byte[] bytes, int at, int length, long number) {
        for (int i = 0; i < length; i++) {
            bytes[at + i] = (byte) (number >>> (Byte.SIZE * (length - 1 - i)));
        }
    }
}
