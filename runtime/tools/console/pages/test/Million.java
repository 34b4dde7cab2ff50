import io.akkord.Akkord;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs a graph of a million tasks, of which 50,000 have long keys with markup and fail, each by a cause of its own. */
public class Million {

    static final int FAILING = 50_000;

    /** Without a place, its message is its cause. */
    static final class Odd extends RuntimeException {
        Odd(String message) {
            super(message, null, false, false);
        }
    }

    static int step(int number) {
        if (number < FAILING) {
            StringBuilder letters = new StringBuilder("<b>");
            String.valueOf(number).chars().forEach(digit -> letters.append((char) (digit - '0' + 'a')));
            throw new Odd(letters.toString());
        }
        return number;
    }

    public static void main(String[] arguments) {
        List<Task<Integer>> steps = new ArrayList<>();
        for (int number = 0; number < 1_000_000; number++) {
            Task<Integer> step = Task.call(Million::step, number);
            String key = number < FAILING ? number + System.getenv("ODD_TEXT").repeat(120) : "";
            steps.add(key.isEmpty() ? step : step.withKey(key.substring(0, 1000)));
        }
        try (Session akkord = Akkord.local(Path.of(arguments[0]))) {
            GraphHandle<Integer> graph = akkord.submit("million", Task.reduce(steps, 1000, Integer::sum));
            CompletableFuture<Boolean> end = new CompletableFuture<>();
            graph.onProgress(status -> {
                if (status.state().isFinal()) {
                    end.complete(true);
                }
            });
            end.join();
        }
    }
}
