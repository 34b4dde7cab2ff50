package example;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;

/** The first program that somebody writes. */
public final class Program {

    public record Word(String text, int length) {}

    public static Word measure(String text) {
        return new Word(text, text.length());
    }

    public static void main(String[] args) {
        try (Session akkord = Akkord.local()) {
            System.out.println(akkord.compute(Task.call(Program::measure, "hello")));
        }
    }
}
