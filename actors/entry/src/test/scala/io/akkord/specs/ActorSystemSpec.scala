package io.akkord.specs

import akka.actor.typed.ActorSystem
import akka.actor.typed.scaladsl.Behaviors
import com.typesafe.config.ConfigFactory
import io.akkord.Akkord
import io.akkord.api.GraphStatus.State
import java.nio.file.Path
import java.time.Duration.ofMinutes
import java.util.concurrent.TimeUnit.MINUTES

/** An application starts Akkord in an actor system of its own. */
class ActorSystemSpec extends AkkordSpec {

  private val WithProfile = """include required(classpath("akkord/local.conf"))"""

  private def withSystem[T](directory: Path, settings: String = "")(program: ActorSystem[Unit] => T): T = {
    val config = ConfigFactory.parseString(s"""
      $settings
      akkord.directory = ${quoted(directory)}
      akkord.secret-file = ${quoted(directory.resolve("secret"))}
      """)
    val system = ActorSystem(Behaviors.empty[Unit], "shop", ConfigFactory.load(config))
    try program(system)
    finally {
      system.terminate()
      await(system.getWhenTerminated)
    }
  }

  "A plain actor system" should "compute graphs, also after a session was closed" in { directory =>
    withSystem(directory) { system =>
      val first = Akkord.get(system)
      await(first.submit(Shop.sumOfSquares(10)).result) shouldBe 385
      first.close()

      await(Akkord.get(system).submit(Shop.sumOfSquares(3)).result) shouldBe 14
    }
  }

  it should "finish the graph of a terminated system without repeating a recorded task" in { directory =>
    withSystem(directory) { system =>
      await(Akkord.get(system).submit("order", Shop.order("cocoa")).result("price")) shouldBe 100
    }

    withSystem(directory) { system =>
      val akkord = Akkord.get(system)
      akkord.signal("order", "discount", 15)

      await(akkord.attach("order", classOf[Integer]).result) shouldBe 85
      Shop.lookups("cocoa") shouldBe 1
    }
  }

  "A system with Akkord's profile" should "run a graph in a sharded supervisor and a task actor" in { directory =>
    withSystem(directory, WithProfile) { system =>
      val graph = Akkord.get(system).submit("counter", Shop.counter)
      Shop.AT_COUNTER.tryAcquire(1, MINUTES) shouldBe true

      def actorAt(path: String) = await(system.classicSystem.actorSelection(path).resolveOne(ofMinutes(1))).path
      actorAt("/system/sharding/graph/*/counter").name shouldBe "counter"
      actorAt("/system/akkord-worker/*").parent.name shouldBe "akkord-worker"

      await(graph.cancel("closing time")).state shouldBe State.CANCELLED
    }
  }
}
