package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphHandle;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.Workflow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Races between signals that are converted by {@code map}. */
class SignalRacesTest extends OnVirtualCluster {

    static String convertSlowly(int number) throws InterruptedException {
        TestSession.sleep(Duration.ofSeconds(5));
        return "number " + number;
    }

    private static Task<String> number() {
        return Task.awaiting("number", Integer.class).map(SignalRacesTest::convertSlowly);
    }

    private static Task<String> exit() {
        return Task.awaiting("exit", String.class);
    }

    @Workflow("test-converted-signals")
    static List<String> accumulate() {
        inside(after(20));
        List<String> all = new ArrayList<>();
        while (!all.contains("exit")) {
            Task<String> word =
                    Task.awaiting("word", String.class).map(String::strip).map(text -> "word " + text);
            all.add(inside(Task.first(exit(), word, number(), after(86_400).map(due -> "idle"))));
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aDeclaredWorkflowGetsConvertedSignalsInTheOrderOfTheirArrival(long seed) {
        cluster.useSeed(seed);
        cluster.useWorkers(2);
        Random random = new Random(seed);
        GraphHandle<List<String>> all = akkord.submit("race", Task.call(SignalRacesTest::accumulate));
        List<String> sent = new ArrayList<>();
        for (int n = 0; n < 20; n++) {
            String name = random.nextBoolean() ? "word" : "number";
            akkord.signal("race", name, name.equals("word") ? " " + n : n);
            sent.add(name + " " + n);
            pass(random.nextInt(4));
            if (random.nextInt(12) == 0) {
                restart(false);
            }
        }
        akkord.signal("race", "exit", "exit");
        sent.add("exit");

        assertThat(all.await()).as("seed %d", seed).isEqualTo(sent);
    }

    @Workflow("test-limited-conversion")
    static String convertWithinLimit() {
        return inside(number().within(Duration.ofSeconds(2))
                .recover(WaitTimeoutException.class, late -> Task.literal("late")));
    }

    @Test
    void aTimeLimitCoversTheConversion() {
        GraphHandle<String> race = akkord.submit("race", Task.call(SignalRacesTest::convertWithinLimit));
        akkord.signal("race", "number", 1);

        assertThat(race.await()).isEqualTo("late");
    }

    @Workflow("test-two-functions")
    static String raceTwoFunctions() {
        Task<Integer> number = Task.awaiting("number", Integer.class);
        return inside(Task.first(number.map(SignalRacesTest::convertSlowly), number.map(any -> "fast")));
    }

    @Test
    void ofTwoFunctionsOfOneSignalTheFasterWins() {
        GraphHandle<String> race = akkord.submit("race", Task.call(SignalRacesTest::raceTwoFunctions));
        akkord.signal("race", "number", 1);

        assertThat(race.await()).isEqualTo("fast");
    }

    @Test
    void outsideOfADeclaredWorkflowALaterSignalInterruptsAComputation() {
        GraphHandle<String> race = akkord.submit("race", Task.first(number(), exit()));
        akkord.signal("race", "number", 1);
        akkord.signal("race", "exit", "exit");

        assertThat(race.await()).isEqualTo("exit");
    }
}
