package io.akkord.learn;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.array.Block;
import io.akkord.array.internal.store.Npy;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.ModelReader;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;

/** Gives back a model or one of its steps. */
record PartReader(Layout layout, Target target, JsonNode settings, String prefix, Map<String, byte[]> files)
        implements ModelReader {

    @Override
    public <T> T setting(String name, Class<T> type) {
        if (!settings.hasNonNull(name)) {
            throw new LearnException("the setting \"" + name + "\" is missing");
        }
        try {
            return Description.JSON.treeToValue(settings.get(name), type);
        } catch (JacksonException e) {
            throw new LearnException("the setting \"" + name + "\" cannot be read: " + e.getOriginalMessage(), e);
        }
    }

    @Override
    public byte[] file(String name) {
        byte[] content = files.get(prefix + name);
        if (content == null) {
            throw new LearnException(Description.FILE + " does not list the file " + prefix + name);
        }
        return content;
    }

    @Override
    public double[] array(String name, int... shape) throws IOException {
        String file = name + ".npy";
        Block block = Npy.parse(file(file), prefix + file);
        if (block.rank() != shape.length
                || IntStream.range(0, shape.length)
                        .anyMatch(axis -> shape[axis] >= 0 && shape[axis] != block.shape()[axis])) {
            throw new LearnException(prefix + file + " has the shape " + Arrays.toString(block.shape())
                    + " in place of " + Arrays.toString(shape));
        }
        return block.toDoubles();
    }

    @Override
    public boolean has(String setting) {
        return settings.hasNonNull(setting);
    }
}
