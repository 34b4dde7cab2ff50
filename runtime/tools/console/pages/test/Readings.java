import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Submits the graphs that the browser is shown, and ends. In "readings" two tasks fail, and the second half waits for a signal. */
public class Readings {

    /** What two days have in place of a number, and keys begin with. */
    static final String ODD = System.getenv("ODD_TEXT");

    static String load(int day) {
        LockSupport.parkNanos((20 + day * 37 % 60) * 1_000_000L);
        return day == 3 || day == 8 ? ODD : String.valueOf(day);
    }

    static int parse(String text) {
        return Integer.parseInt(text);
    }

    static int calibrate(int value, boolean go) {
        LockSupport.parkNanos(40_000_000L);
        return value + 1;
    }

    static Task<Integer> graph(int firstDay, Task<Boolean> go) {
        List<Task<Integer>> days = new ArrayList<>();
        for (int day = firstDay; day < firstDay + 12; day++) {
            Task<String> text = Task.call(Readings::load, day).withKey("day-" + day);
            days.add(Task.combine(Readings::calibrate, text.map(Readings::parse).withKey(ODD + day), go));
        }
        return Task.reduce(days, 4, Integer::sum);
    }

    public static void main(String[] arguments) throws IOException {
        try (Session akkord = Akkord.connect()) {
            if (arguments.length == 0) {
                akkord.compute("yesterday", graph(20, Task.literal(true)));
                akkord.submit("readings", graph(0, Task.awaiting("go", Boolean.class)));
            } else {
                akkord.signal("readings", "go", true);
                Orders.submit(akkord, Path.of(arguments[0]), Integer.parseInt(arguments[1]));
            }
        }
    }
}
