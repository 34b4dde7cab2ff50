package io.akkord.persistence.leveldb.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Examines a sorted table of LevelDB: {@linkplain Block blocks} of entries, a block that indexes them by their last keys,
 * and a {@link Footer} that says where the index is.
 */
final class TableFile {

    private final String name;
    private final byte[] bytes;
    private final List<KeyVersion> index = new ArrayList<>();
    private final List<FileDamage> damages = new ArrayList<>();

    private TableFile(String name, byte[] bytes) {
        this.name = name;
        this.bytes = bytes;
    }

    static TableFile read(Path file) throws IOException {
        TableFile table = new TableFile(file.getFileName().toString(), Files.readAllBytes(file));
        table.readIndex();
        table.checkBlocks();
        return table;
    }

    List<FileDamage> damages() {
        return damages;
    }

    private void damage(long offset, String what) {
        damages.add(FileDamage.at(name, offset, what));
    }

    private void readIndex() {
        int footer = Math.max(0, bytes.length - Footer.SIZE);
        Optional<Block> place = Footer.index(Arrays.copyOfRange(bytes, footer, bytes.length));
        if (place.isEmpty()) {
            damage(footer, "the footer of the table is damaged or missing");
            return;
        }
        entries(place.get())
                .ifPresentOrElse(
                        index::addAll, () -> damage(place.get().offset(), "the index of the table is damaged"));
    }

    private void checkBlocks() {
        for (KeyVersion entry : index) {
            Block block = Block.indexedBy(entry);
            if (entries(block).isEmpty()) {
                damage(block.offset(), "a block of " + block.size() + " bytes does not match its checksum");
            }
        }
    }

    private Optional<List<KeyVersion>> entries(Block block) {
        int at = (int) block.offset();
        return block.liesWithin(bytes.length)
                ? Block.decode(Arrays.copyOfRange(bytes, at, at + block.storedSize()))
                : Optional.empty();
    }

    /** Where a key is, or where it would be if its block can no longer be read. */
    Optional<FilePosition> find(byte[] key, boolean inDamagedBlocks) {
        KeyVersion before = KeyVersion.FIRST;
        for (KeyVersion last : index) {
            boolean mayHave = before.compareKeyTo(key) <= 0 && last.compareKeyTo(key) >= 0;
            before = last;
            Block block = Block.indexedBy(last);
            if (mayHave && (inDamagedBlocks ? entries(block).isEmpty() : has(block, key))) {
                return Optional.of(new FilePosition(name, block.offset()));
            }
        }
        return Optional.empty();
    }

    private boolean has(Block block, byte[] key) {
        return entries(block).orElse(List.of()).stream().anyMatch(entry -> entry.compareKeyTo(key) == 0);
    }
}
