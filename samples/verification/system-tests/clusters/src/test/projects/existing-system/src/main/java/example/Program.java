package example;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;

/** A program that has used Akka before. */
public final class Program {

    public static void main(String[] args) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "mine");
        try (Session akkord = Akkord.get(system)) {
            int answer = akkord.compute(Task.call(Math::abs, -42));
            System.out.println(answer);
        } finally {
            system.terminate();
        }
    }
}
