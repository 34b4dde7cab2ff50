package io.akkord.core.attribute;

import io.akkord.api.Attributes;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.Map;
import java.util.TreeMap;

/** Stores attributes as their number, followed by the name and the text of each. */
public final class AttributeCodec {
    private AttributeCodec() {}

    public static void write(PackedWriter out, Attributes attributes) {
        out.unsigned(attributes.values().size());
        attributes.values().forEach((name, value) -> out.text(name).text(value));
    }

    public static Attributes read(PackedReader in) {
        Map<String, String> values = new TreeMap<>();
        for (int left = in.unsignedInt(); left > 0; left--) {
            values.put(in.text(), in.text());
        }
        return new Attributes(values);
    }
}
