package io.akkord.api.internal;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Session;
import io.akkord.api.Update;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** An {@link Update} travels as a signal. Its answer is an exposed value that clients wait for like a result. */
public final class Updates {

    private static final String ANSWER = "~update/";
    private static final String QUESTION = "~update-of/";
    private static final int MOST_ID_CHARACTERS = 150;

    private Updates() {}

    /** What a client waits for. With the update's name, any run of the graph can tell whether the update was received. */
    public record Question(String name, String id) {

        /** The name has no slash in this text. */
        public String text() {
            return QUESTION + name.replace("%", "%25").replace("/", "%2F") + "/" + id;
        }

        public String key() {
            return keyOf(id);
        }
    }

    /** The result is empty unless the text is that of a valid question. */
    public static Optional<Question> questionOf(String text) {
        int slash = text.startsWith(QUESTION) ? text.indexOf('/', QUESTION.length()) : -1;
        if (slash < 0 || !UnicodeText.isWellFormed(text)) {
            return Optional.empty();
        }
        String name =
                text.substring(QUESTION.length(), slash).replace("%2F", "/").replace("%25", "%");
        try {
            return Optional.of(new Question(Awaited.Signal.requireName(name), text.substring(slash + 1)));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    /** The type under which a wait takes the updates whose requests have this type. */
    public static String typeOf(String requestType) {
        return "Update<" + requestType + ">";
    }

    public static String keyOf(String id) {
        return ANSWER + id;
    }

    public static boolean isAnswer(String key) {
        return key.startsWith(ANSWER);
    }

    public static <R> CompletionStage<R> send(
            Session session, GraphId graph, String name, Update<?> update, Class<R> type) {
        String id = update.id();
        if (id.isEmpty() || id.length() > MOST_ID_CHARACTERS) {
            throw new IllegalArgumentException(
                    "the id of an update must have 1 to " + MOST_ID_CHARACTERS + " characters");
        }

        session.signal(graph, name, update, keyOf(id));
        return session.attach(graph)
                .result(new Question(name, id).text())
                .thenApply(reply -> open((List<?>) reply, name, type));
    }

    @SuppressWarnings("unchecked") // checked, a primitive type by its wrapper
    private static <R> R open(List<?> reply, String name, Class<R> type) {
        Object answer = reply.get(1);
        if (Boolean.FALSE.equals(reply.get(0))) {
            throw new GraphRejectedException("the update \"" + name + "\" was rejected: " + answer);
        }
        if (!MethodType.methodType(type).wrap().returnType().isInstance(answer)) {
            throw new AkkordException("the update \"" + name + "\" was carried out, but its answer is a "
                    + answer.getClass().getTypeName() + ", not a " + type.getTypeName());
        }
        return (R) answer;
    }
}
