package io.akkord.learn;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The file {@code model.json}.
 *
 * @param layout of the rows before the preparation
 * @param files the SHA-256 of each other file of the folder
 */
record Description(
        String format,
        int version,
        String kind,
        Features layout,
        Target target,
        JsonNode settings,
        List<Step> preparation,
        Map<String, String> files) {

    static final String FILE = "model.json";
    static final String FORMAT = "akkord-model";

    /** Each version has only added optional settings. */
    static final int VERSION = 3;

    /** Makes nothing fit. */
    static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .build();

    /** A layout without its times, which are among the {@link CommonSettings}. */
    record Features(List<Integer> shape, List<String> names, List<String> texts) {}

    record Step(String kind, JsonNode settings) {}

    static Description parse(byte[] bytes, String url) throws IOException {
        try {
            JsonNode tree = JSON.readTree(bytes);
            if (tree.isMissingNode()) {
                throw damaged(url, FILE + " is empty");
            }
            if (!tree.path("format").asText().equals(FORMAT)) {
                throw new LearnException(
                        url + " has a " + FILE + " of another program; specify a directory that Akkord has saved");
            }
            int version = tree.path("version").asInt();
            if (version > VERSION) {
                throw new LearnException(url + " has version " + version
                        + " of the format, and this Akkord reads up to " + VERSION + "; use a newer one");
            }
            return JSON.treeToValue(tree, Description.class);
        } catch (JacksonException e) {
            throw damaged(url, FILE + " cannot be read: " + e.getOriginalMessage());
        }
    }

    byte[] bytes() throws IOException {
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(this);
    }

    /** What the files of a step begin with. */
    static String prefixOfStep(int index) {
        return "step-" + (index + 1) + "-";
    }

    static LearnException damaged(String url, String why) {
        return new LearnException("the model in " + url + " is damaged: " + why + "; copy or save it again");
    }
}
