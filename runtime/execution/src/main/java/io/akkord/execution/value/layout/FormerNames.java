package io.akkord.execution.value.layout;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.akkord.execution.value.type.Notices;
import io.akkord.execution.value.type.UndecodableException;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Optional;

/** What a class declares, with Jackson's annotations, about names that it no longer has. */
public final class FormerNames {
    private FormerNames() {}

    /** Whether a field or an enum constant had this name. */
    public static boolean isAlias(Field field, String name) {
        JsonAlias aliases = field.getAnnotation(JsonAlias.class);
        return aliases != null && Arrays.asList(aliases.value()).contains(name);
    }

    /**
     * Lets go of a stored member that its class has lost. Only the class can tell a removal from a rename, or from code that is older
     * than the value, so this is silent only if the class names the member.
     *
     * @param heir a new member that could hold the value
     * @throws UndecodableException if there is one, unless the class ignores all unknown members
     */
    static void drop(Class<?> type, String lost, Optional<String> heir) {
        JsonIgnoreProperties ignored = type.getAnnotation(JsonIgnoreProperties.class);
        if (ignored != null && Arrays.asList(ignored.value()).contains(lost)) {
            return;
        }
        if (heir.isPresent() && (ignored == null || !ignored.ignoreUnknown())) {
            throw new UndecodableException(type.getName() + " has lost \"" + lost + "\" and gained \"" + heir.get()
                    + "\" since the value was encoded. " + remedy(lost));
        }
        Notices.once(
                type,
                "lost " + lost,
                () -> "A stored " + type.getName() + " has the member \"" + lost
                        + "\", which the class lacks on this node. Its value is dropped, and is lost if the object is stored again."
                        + " If this node has older code than the value, update it. " + remedy(lost) + ".");
    }

    private static String remedy(String lost) {
        return "If the member has a new name, mark it with @JsonAlias(\"" + lost
                + "\"); if it was removed, mark the class with @JsonIgnoreProperties(\"" + lost + "\")";
    }
}
