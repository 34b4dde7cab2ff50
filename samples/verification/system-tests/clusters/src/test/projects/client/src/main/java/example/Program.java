package example;

import io.akkord.Akkord;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;

public final class Program {

    record Word(String text) {}

    static String fail() {
        throw new IllegalStateException("as planned");
    }

    public static void main(String[] args) {
        try (Session akkord = Akkord.connect(args[0]);
                OpenGraph open = akkord.open(GraphOptions.DEFAULT)) {
            Task<Word> hello = Task.call(Word::new, "hello");
            Word large = akkord.compute(hello.map(word -> new Word(word.text().repeat(100_000))));
            System.out.println(large.text().length());
            open.submit(Task.call(String::length, "nothing of the program's"));
            System.out.println(Results.await(open.submit(hello).result()));
            akkord.compute(Task.call(Program::fail));
        } catch (TaskFailedException e) {
            System.out.println(e.getCause().getMessage());
        }
        try {
            Akkord.local();
        } catch (SettingsException e) {
            System.out.println(e.getMessage());
        }
    }
}
