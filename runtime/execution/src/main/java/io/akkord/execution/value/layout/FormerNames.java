package io.akkord.execution.value.layout;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.akkord.execution.value.type.UndecodableException;
import java.lang.reflect.Field;
import java.util.Arrays;

/** What a class declares, with Jackson's annotations, about names that it no longer has. */
public final class FormerNames {
    private FormerNames() {}

    /** Whether a field or an enum constant had this name. */
    public static boolean isAlias(Field field, String name) {
        JsonAlias aliases = field.getAnnotation(JsonAlias.class);
        return aliases != null && Arrays.asList(aliases.value()).contains(name);
    }

    /** Whether the class says that the values of this member may be dropped. */
    static boolean isDropped(Class<?> type, String name) {
        JsonIgnoreProperties ignored = type.getAnnotation(JsonIgnoreProperties.class);
        return ignored != null
                && (ignored.ignoreUnknown() || Arrays.asList(ignored.value()).contains(name));
    }

    /** The failure for a value whose member is gone while a new member could hold it. */
    static UndecodableException mayBeRenamed(Class<?> type, String lost, String gained) {
        return new UndecodableException(type.getName() + " has lost \"" + lost + "\" and gained \"" + gained
                + "\" since the value was encoded. If that is a new name, mark the member with @JsonAlias(\"" + lost
                + "\"); if not, mark the class with @JsonIgnoreProperties(\"" + lost + "\")");
    }
}
