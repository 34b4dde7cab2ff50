//DEPS dev.dbos:transact:1.1.0-m6
//DEPS org.slf4j:slf4j-simple:2.0.18

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.context.WorkflowOptions;
import dev.dbos.transact.workflow.Workflow;
import io.akkord.samples.bench.steps.Callers;
import java.util.Scanner;

/**
 * DBOS's program in {@code akkord bench steps}. Every workload is the same loop of steps here. A workflow is called directly,
 * so it runs in the caller's thread.
 */
public class DbosSteps {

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
                left = dbos.runStep(() -> Callers.countDown(input), "countDown");
            }
            return left;
        }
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
            Callers callers = new Callers((workload, name, steps) -> {
                try (var named = new WorkflowOptions(name).setContext()) {
                    return countdown.from(steps);
                }
            });
            for (Scanner requests = new Scanner(System.in); requests.hasNextLine(); ) {
                System.out.println(callers.answer(requests.nextLine()));
            }
        } catch (RuntimeException e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }
}
