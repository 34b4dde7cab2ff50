package io.akkord.legacy.value;

import io.akkord.api.Attributes;
import io.akkord.api.internal.StoredCron;
import io.akkord.legacy.graph.MessageAttributes;
import java.util.Map;
import java.util.Optional;

/** The changes of the API's records. */
final class ApiRecords {

    private static final String ATTRIBUTES = "attributes";

    static final Map<String, RecordChange> CHANGES = Map.of(
            "io.akkord.api.GraphStatus",
            RecordChange.ofMembers(ApiRecords::readStatus, ApiRecords::writeStatus),
            "io.akkord.api.Schedule",
            RecordChange.ofMembers(ApiRecords::readSchedule, ApiRecords::writeSchedule));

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

    private static OldRecord readSchedule(OldRecord schedule) {
        return schedule.with("cron", StoredCron.read(schedule.get("cron"), schedule.get("zone")));
    }

    /** Leaves out the words and signs that reading adds again. */
    private static OldRecord writeSchedule(OldRecord schedule) {
        String cron = schedule.get("cron");
        String former = cron.replaceAll("[&|]| once$", "");
        return schedule.with(
                "cron", StoredCron.read(former, schedule.get("zone")).equals(cron) ? former : cron);
    }
}
