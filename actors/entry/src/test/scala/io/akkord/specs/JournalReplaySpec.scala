package io.akkord.specs

import io.akkord.Akkord
import io.akkord.api.GraphStatus.State
import io.akkord.api.{GraphId, GraphStatus}
import io.akkord.core.supervisor.event.GraphEvent
import io.akkord.core.supervisor.event.GraphEvent.{EpochStarted, TasksCompleted}
import io.akkord.core.supervisor.state.GraphState
import scala.util.Using

/** The LevelDB journal that a supervisor has written is replayed, by a tool or by the next supervisor. */
class JournalReplaySpec extends AkkordSpec {

  private def replay(graph: String, events: Seq[GraphEvent]): GraphStatus = {
    val state = new GraphState
    events.foreach(state.apply)
    state.status(new GraphId(graph), 0)
  }

  "An offline replay" should "reach the final state of a graph, or stop at an earlier one" in { directory =>
    val live = Using.resource(Akkord.local(directory)) { akkord =>
      val graph = akkord.submit("squares", Shop.sumOfSquares(10))
      await(graph.result) shouldBe 385
      await(graph.status)
    }
    val history = events(directory, "squares")

    val end = replay("squares", history)
    (end.state, end.tasks, end.recorded) shouldBe ((State.COMPLETED, live.tasks, live.recorded))

    val start = replay("squares", history.takeWhile(!_.isInstanceOf[TasksCompleted]))
    (start.state, start.tasks, start.recorded) shouldBe ((State.RUNNING, live.tasks, 0))
  }

  "A new supervisor" should "replay an unfinished history and continue it in the next epoch" in { directory =>
    Using.resource(Akkord.local(directory)) { akkord =>
      await(akkord.submit("order", Shop.order("milk")).result("price")) shouldBe 100
    }
    val before = events(directory, "order")
    replay("order", before).state.isFinal shouldBe false

    Using.resource(Akkord.local(directory)) { akkord =>
      akkord.signal("order", "discount", 20)
      await(akkord.attach("order", classOf[Integer]).result) shouldBe 80
    }
    val after = events(directory, "order")

    after.take(before.size).map(_.getClass) shouldBe before.map(_.getClass)
    after.collect { case start: EpochStarted => start.epoch } shouldBe Seq(1, 2)
    replay("order", after).state shouldBe State.COMPLETED
    Shop.lookups("milk") shouldBe 1
  }
}
