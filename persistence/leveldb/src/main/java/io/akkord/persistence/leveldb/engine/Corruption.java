package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.FileDamage;
import io.akkord.persistence.leveldb.file.FilePosition;
import java.io.IOException;

/** Proven damage. The message begins as that of the native library does, by which readers tell it from other failures. */
final class Corruption extends IOException {

    Corruption(FileDamage damage) {
        super("Corruption: " + damage);
    }

    Corruption(String file, long offset, String what) {
        this(new FileDamage(new FilePosition(file, offset), what));
    }
}
