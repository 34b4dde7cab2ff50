package io.akkord.samples.bench.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.api.AkkordException;
import io.akkord.samples.bench.Medians;
import java.util.ArrayList;
import java.util.List;

/**
 * The JSON objects that all runs of one command have printed, or a selection of them.
 *
 * @param origin names the command and the selection in messages
 */
record Lines(List<JsonNode> objects, int runs, String origin) {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** @throws AkkordException if a line reports a wrong result, or a peer with another answer */
    static Lines parse(String text, int runs, String origin) {
        List<JsonNode> objects = new ArrayList<>();
        for (String line : text.lines().filter(each -> each.startsWith("{")).toList()) {
            try {
                objects.add(MAPPER.readTree(line));
            } catch (JsonProcessingException e) {
                throw new AkkordException(origin + " printed a line that is not JSON: " + line, e);
            }
        }
        for (JsonNode object : objects) {
            if (object.findValuesAsText("right").contains("false")
                    || object.findValuesAsText("agrees").contains("false")) {
                throw new AkkordException(origin + " reports a wrong result or a peer that disagrees: " + object);
            }
        }
        return new Lines(List.copyOf(objects), runs, origin);
    }

    Lines where(String field, String value) {
        return new Lines(
                objects.stream()
                        .filter(object -> object.path(field).asText().equals(value))
                        .toList(),
                runs,
                origin + " with " + field + " " + value);
    }

    /** Selects the entries of one system from the field {@code peers}. */
    Lines peer(String system) {
        List<JsonNode> peers = new ArrayList<>();
        objects.forEach(object -> object.path("peers").forEach(peers::add));
        return new Lines(peers, runs, origin).where("system", system);
    }

    /**
     * Returns the median of a field over the runs.
     *
     * @throws AkkordException unless each run has exactly one selected object, and the field is a number in it
     */
    Figure get(String field, String unit) {
        if (objects.size() != runs) {
            throw new AkkordException(origin + " gave " + objects.size() + " results instead of " + runs);
        }
        if (!objects.stream().allMatch(object -> object.path(field).isNumber())) {
            throw new AkkordException(origin + " gave no " + field);
        }
        return new Figure(
                Medians.of(objects.stream()
                        .map(object -> object.path(field).doubleValue())
                        .toList()),
                unit);
    }

    Figure seconds() {
        return get("seconds", "s");
    }
}
