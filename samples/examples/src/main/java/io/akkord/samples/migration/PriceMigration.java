package io.akkord.samples.migration;

import akka.serialization.jackson.JacksonMigration;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Renames the class and its member, and adds the currency in which the first version counted. */
public final class PriceMigration extends JacksonMigration {

    @Override
    public int currentVersion() {
        return 2;
    }

    @Override
    public String transformClassName(int fromVersion, String className) {
        return Quotes.Amount.class.getName();
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
        ObjectNode price = (ObjectNode) json;
        price.set("minor_units", price.remove("cents"));
        return price.put("currency", "EUR");
    }
}
