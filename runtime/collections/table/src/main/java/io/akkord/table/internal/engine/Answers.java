package io.akkord.table.internal.engine;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A cache of what an engine has answered, which drops the least recently used entries. Safe for use by several threads. */
final class Answers {
    private static final long MOST_CHARACTERS = 4 << 20;
    private static final int OVERHEAD_OF_A_TEXT = 48;

    private final Map<List<String>, List<String>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long characters;

    <E extends Exception> List<String> get(List<String> key, Workspace.Question<E> question) throws E {
        List<String> answer = find(key);
        if (answer == null) {
            answer = List.copyOf(question.ask());
            add(key, answer);
        }
        return answer;
    }

    private synchronized @Nullable List<String> find(List<String> key) {
        return entries.get(key);
    }

    private synchronized void add(List<String> key, List<String> answer) {
        long size = size(key) + size(answer);
        if (size <= MOST_CHARACTERS / 4 && entries.putIfAbsent(key, answer) == null) {
            characters += size;
        }
        Iterator<Map.Entry<List<String>, List<String>>> eldest =
                entries.entrySet().iterator();
        while (characters > MOST_CHARACTERS) {
            Map.Entry<List<String>, List<String>> entry = eldest.next();
            characters -= size(entry.getKey()) + size(entry.getValue());
            eldest.remove();
        }
    }

    private static long size(List<String> texts) {
        long size = 0;
        for (String text : texts) {
            size += OVERHEAD_OF_A_TEXT + text.length();
        }
        return size;
    }
}
