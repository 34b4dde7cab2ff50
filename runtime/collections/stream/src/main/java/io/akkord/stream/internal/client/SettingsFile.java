package io.akkord.stream.internal.client;

import io.akkord.api.internal.EncodedText;
import io.akkord.api.internal.Redaction;
import io.akkord.storage.Storage;
import io.akkord.stream.value.StreamException;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.Properties;

/** Reads a properties file of the workers, which keeps credentials out of the journal. */
public final class SettingsFile {

    private SettingsFile() {}

    public static Properties read(Optional<String> file) throws IOException {
        Properties settings = new Properties();
        if (file.isPresent()) {
            Storage storage = Storage.guarded();
            try (InputStream in = storage.open(storage.stat(file.get()))) {
                settings.load(new StringReader(EncodedText.decode(in.readAllBytes())));
            } catch (CharConversionException e) {
                throw new StreamException(
                        "the settings file " + Redaction.value(file.get()) + " " + e.getMessage()
                                + "; save it as UTF-8, and start the stream again",
                        e);
            } catch (NoSuchFileException | IllegalArgumentException e) {
                throw new StreamException(
                        "the settings file " + Redaction.value(file.get())
                                + (e instanceof NoSuchFileException ? " does not exist" : " is malformed")
                                + "; put a properties file there on every worker, and start the stream again",
                        e);
            }
        }
        return settings;
    }
}
