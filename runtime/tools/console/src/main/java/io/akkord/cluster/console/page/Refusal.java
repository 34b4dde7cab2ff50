package io.akkord.cluster.console.page;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ErrorReport;
import org.slf4j.LoggerFactory;

/** Why a question has no answer. With the status 503 it is worth asking again. */
record Refusal(int status, String message) {

    static Refusal of(RuntimeException thrown) {
        Throwable cause = ErrorReport.unwrap(thrown);
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof GraphNotFoundException) {
            return new Refusal(404, message);
        } else if (cause instanceof GraphRejectedException) {
            return new Refusal(403, message);
        } else if (cause instanceof SettingsException || cause instanceof IllegalArgumentException) {
            return new Refusal(400, message);
        } else if (cause instanceof AkkordException) {
            return new Refusal(503, message);
        }
        LoggerFactory.getLogger(Refusal.class).error("the console could not answer", thrown);
        return new Refusal(500, "the console has failed; its log says why");
    }
}
