package io.akkord.learn;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Digests;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.Listing;
import io.akkord.storage.internal.OutputFolder;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The place of a saved model. */
final class ModelFolder {

    private static final long MOST_BYTES = Integer.MAX_VALUE - 8;

    private final Storage storage = Storage.guarded();
    private final String url;

    ModelFolder(String url) {
        this.url = url;
    }

    SavedModel read() throws IOException {
        Description description = description()
                .orElseThrow(() -> new LearnException("there is no model in " + url + ": it has no " + Description.FILE
                        + "; specify the directory that a model was saved to"));
        Map<String, byte[]> files = new TreeMap<>();
        for (Map.Entry<String, String> listed : description.files().entrySet()) {
            String name = listed.getKey();
            if (!name.matches("\\w[\\w.-]*")) {
                throw Description.damaged(url, "\"" + name + "\" is not a valid file name");
            }
            byte[] content =
                    bytesOf(storage, find(name).orElseThrow(() -> Description.damaged(url, name + " is missing")));
            if (!Digests.of(content).equals(listed.getValue())) {
                throw Description.damaged(url, name + " has changed since it was saved");
            }
            files.put(name, content);
        }
        return new SavedModel(description, files);
    }

    /** May be repeated: the same model is written again in place of itself, if that is damaged. */
    void write(SavedModel model, boolean replace) throws IOException {
        byte[] json = model.description().bytes();
        Optional<StoredFile> before = find(Description.FILE);
        if (before.isPresent()) {
            boolean same = Arrays.equals(json, bytesOf(storage, before.get()));
            if (same && isWhole()) {
                return;
            }
            requireReplaceable(same || replace);
        }
        OutputFolder folder;
        try {
            folder = OutputFolder.open(url, before.isPresent());
        } catch (FileAlreadyExistsException e) {
            if (find(Description.FILE).isEmpty()) {
                throw e;
            }
            // Opening has restored the model that an interrupted save had moved away.
            write(model, replace);
            return;
        }
        List<OutputFolder.Part> parts =
                new ArrayList<>(List.of(folder.write(Description.FILE, Storage.Content.of(json))));
        for (Map.Entry<String, byte[]> file : model.files().entrySet()) {
            parts.add(folder.write(file.getKey(), Storage.Content.of(file.getValue())));
        }
        OutputFolder.publish(folder, List.of(parts));
    }

    private boolean isWhole() throws IOException {
        try {
            read();
            return true;
        } catch (LearnException damaged) {
            return false;
        }
    }

    /** Replacing deletes the whole folder, so it must hold nothing but the old model. */
    private void requireReplaceable(boolean allowed) throws IOException {
        Set<String> own = new HashSet<>(Set.of(Description.FILE, "_SUCCESS", "_temporary", ".DS_Store"));
        description().ifPresent(old -> own.addAll(old.files().keySet()));
        if (!allowed) {
            throw new LearnException(url + " holds another model; save to another directory, or replace it");
        }
        for (String name : storage.names(url)) {
            if (!own.contains(OutputFolder.untagged(name)) && !name.startsWith("._SUCCESS.")) {
                throw new LearnException(url + " holds " + name
                        + ", which is not part of its model and would be lost; move it away, or save to"
                        + " another directory");
            }
        }
    }

    private Optional<Description> description() throws IOException {
        Optional<StoredFile> file = find(Description.FILE);
        return file.isEmpty() ? Optional.empty() : Optional.of(Description.parse(bytesOf(storage, file.get()), url));
    }

    /** In a bucket its name has a tag, and only a listing tells which are committed. */
    private Optional<StoredFile> find(String name) throws IOException {
        String plain = Storage.resolve(url, name);
        Optional<StoredFile> found = storage.find(plain);
        Predicate<String> isMeant = other -> OutputFolder.untagged(other).equals(name);
        if (found.isPresent()
                || url.matches("https?://.*")
                || storage.names(url).stream().noneMatch(isMeant)) {
            return found;
        }
        return Listing.ofRemaining(storage, url).files().stream()
                .filter(file -> isMeant.test(file.name()) && file.url().equals(Storage.resolve(url, file.name())))
                .findFirst();
    }

    static byte[] bytesOf(Storage storage, StoredFile file) throws IOException {
        if (file.size() > MOST_BYTES) {
            throw new LearnException(
                    file.name() + " has " + file.size() + " bytes; a file of a model has at most 2 GiB");
        }
        return storage.read(file, 0, (int) file.size());
    }
}
