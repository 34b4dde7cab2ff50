package io.akkord.legacy.value;

import io.akkord.api.Attributes;
import io.akkord.legacy.graph.MessageAttributes;
import java.util.Map;
import java.util.Optional;

/** The changes of the API's records. */
final class ApiRecords {

    private static final String ATTRIBUTES = "attributes";

    static final Map<String, RecordChange> CHANGES = Map.of(
            "io.akkord.api.GraphStatus", RecordChange.ofMembers(ApiRecords::readStatus, ApiRecords::writeStatus));

    private ApiRecords() {}

    /** A status without attributes expressed some of them in its message. */
    private static OldRecord readStatus(OldRecord status) {
        Optional<String> message = status.get("message");
        return status.get(ATTRIBUTES) instanceof Attributes
                ? status
                : status.with(ATTRIBUTES, MessageAttributes.ofStatus(status.get("state"), message.orElse("")));
    }

    private static OldRecord writeStatus(OldRecord status) {
        return Attributes.NONE.equals(status.get(ATTRIBUTES)) ? status.with(ATTRIBUTES, Optional.empty()) : status;
    }
}
