package io.akkord.specs

import com.typesafe.config.ConfigFactory
import io.akkord.api.{GraphOptions, ShardingStrategy}
import io.akkord.cluster.node.AkkordNode
import io.akkord.core.supervisor.event.GraphEvent.TasksDispatched
import java.nio.file.Path
import scala.util.Using

/** Nodes form a cluster from HOCON text. Each has its own actor system and a port on the loopback interface. */
class ClusterSpec extends AkkordSpec {

  private def start(directory: Path, settings: String): AkkordNode =
    AkkordNode.start(ConfigFactory.load(ConfigFactory.parseString(s"""
      akkord {
        host = 127.0.0.1
        port = 0
        directory = ${quoted(directory)}
        secret-file = ${quoted(directory.resolve("secret"))}
        $settings
      }""")))

  private def coordinator(directory: Path): AkkordNode = start(directory, "roles = [coordinator]")

  private def worker(directory: Path, coordinator: AkkordNode): AkkordNode = start(directory, s"""
    roles = [worker]
    join = ["${coordinator.address}"]
    allow = ["io.akkord.specs.Shop", "java.lang.Integer"]
    worker.slots = 1""")

  "A coordinator and two workers" should "share a graph by its sharding strategy" in { directory =>
    Using.resource(coordinator(directory)) { seed =>
      Using.resources(worker(directory, seed), worker(directory, seed)) { (_, _) =>
        val options = GraphOptions.DEFAULT.withId("squares").withSharding(ShardingStrategy.ROUND_ROBIN)
        await(seed.akkord.submit(Shop.sumOfSquares(10), options).result) shouldBe 385
      }
    }

    val chosen = events(directory, "squares").collect { case dispatch: TasksDispatched => dispatch.workers }
    chosen.flatten.distinct should have size 2
  }

  "A graph" should "continue on a new worker after its only worker has left" in { directory =>
    Using.resource(coordinator(directory)) { seed =>
      val order = seed.akkord.submit("order", Shop.order("sugar"))
      Using.resource(worker(directory, seed))(_ => await(order.result("price")) shouldBe 100)

      Using.resource(worker(directory, seed)) { _ =>
        seed.akkord.signal("order", "discount", 30)
        await(order.result) shouldBe 70
      }
      Shop.lookups("sugar") shouldBe 1
    }
  }
}
