package io.akkord.spring;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.cluster.settings.Setting;
import io.akkord.cluster.settings.SettingTable;
import io.akkord.cluster.settings.SettingsPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Run by the build: writes what editors complete and explain properties by, from the comments of {@code reference.conf}. */
public final class PropertyMetadata {

    private static final String TEXT = "java.lang.String";

    private final ObjectNode all = JsonNodeFactory.instance.objectNode();

    private PropertyMetadata() {}

    /** @param args the file to write */
    public static void main(String[] args) throws IOException {
        PropertyMetadata metadata = new PropertyMetadata();
        metadata.property(
                Mode.KEY,
                TEXT,
                "Selects where graphs run. The default is cluster if akkord.cluster is set, and local" + " otherwise.");
        metadata.hint(Mode.KEY, Stream.of(Mode.values()).map(Mode::word).toList());
        metadata.property(
                        AkkordAutoConfiguration.HEALTH_ENABLED,
                        "java.lang.Boolean",
                        "Enables the Akkord health indicator.")
                .put("defaultValue", true);
        Iterator<SettingsPage.Row> rows = SettingsPage.rows().iterator();
        SettingTable.ALL.forEach(setting -> metadata.add(setting, rows.next()));
        Files.writeString(Path.of(args[0]), metadata.all.toPrettyString());
    }

    private void add(Setting setting, SettingsPage.Row row) {
        ObjectNode property = property(row.key(), typeOf(setting), row.meaning() + " Allowed: " + row.allowed() + ".");
        if (!(setting instanceof Setting.Texts || setting instanceof Setting.Counts)) {
            property.put("defaultValue", SpringSettings.DEFAULTS.getOrDefault(row.key(), row.defaultValue()));
        }
        if (setting instanceof Setting.Choice choice) {
            hint(row.key(), choice.choices());
        }
    }

    private static String typeOf(Setting setting) {
        return Map.of(
                        Setting.Count.class,
                        "java.lang.Integer",
                        Setting.Switch.class,
                        "java.lang.Boolean",
                        Setting.Texts.class,
                        "java.util.List<java.lang.String>",
                        Setting.Counts.class,
                        "java.util.Map<java.lang.String,java.lang.Integer>")
                .getOrDefault(setting.getClass(), TEXT);
    }

    private ObjectNode property(String key, String type, String description) {
        return all.withArrayProperty("properties")
                .addObject()
                .put("name", key)
                .put("type", type)
                .put("description", description);
    }

    private void hint(String key, List<String> choices) {
        ObjectNode hint = all.withArrayProperty("hints").addObject().put("name", key);
        choices.forEach(choice -> hint.withArrayProperty("values").addObject().put("value", choice));
    }
}
