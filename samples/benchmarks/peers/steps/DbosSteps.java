//DEPS dev.dbos:transact:1.1.0-m6
//DEPS org.slf4j:slf4j-simple:2.0.18

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.context.WorkflowOptions;
import dev.dbos.transact.workflow.Workflow;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * DBOS's program in {@code akkord bench steps}; the class StepsProcess describes requests and answers. Every workload is the
 * same loop of steps here. A workflow is called directly, so it runs in the caller's thread.
 */
public class DbosSteps {

    private static final AtomicInteger EFFECTS = new AtomicInteger();
    private static long workflows;

    public interface Countdown {
        int from(int steps);
    }

    public record DurableCountdown(DBOS dbos) implements Countdown {
        @Override
        @Workflow
        public int from(int steps) {
            int left = steps;
            for (int step = 0; step < steps; step++) {
                int input = left;
                left = dbos.runStep(() -> countDown(input), "countDown");
            }
            return left;
        }
    }

    private static int countDown(int left) {
        EFFECTS.incrementAndGet();
        return left - 1;
    }

    public static void main(String[] arguments) {
        DBOSConfig config = DBOSConfig.defaults("steps")
                .withDatabaseUrl(System.getenv("STEPS_URL"))
                .withDbUser(System.getenv("STEPS_USER"))
                .withDbPassword(System.getenv("STEPS_PASSWORD"))
                .withDatabaseSchema(System.getenv("STEPS_DBOS_SCHEMA"));
        try (DBOS dbos = new DBOS(config)) {
            Countdown countdown = dbos.registerProxy(Countdown.class, new DurableCountdown(dbos));
            dbos.launch();
            for (Scanner requests = new Scanner(System.in); requests.hasNextLine(); ) {
                String[] words = requests.nextLine().split(" ");
                StringBuilder answer = new StringBuilder("nanos");
                long end = System.nanoTime() + Long.parseLong(words[2]) * 1_000_000;
                do {
                    answer.append(' ').append(time(countdown, Integer.parseInt(words[1])));
                } while (System.nanoTime() - end < 0);
                System.out.println(answer);
            }
        } catch (RuntimeException e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private static long time(Countdown countdown, int steps) {
        String name = "steps-" + ++workflows;
        long began = System.nanoTime();
        int left;
        try (var named = new WorkflowOptions(name).setContext()) {
            left = countdown.from(steps);
        }
        long nanos = System.nanoTime() - began;
        int effects = EFFECTS.getAndSet(0);
        if (left != 0 || effects != steps) {
            throw new IllegalStateException(
                    name + " gave " + left + " after " + effects + " effects, instead of 0 after " + steps);
        }
        return nanos;
    }
}
