package io.akkord.specs

import com.typesafe.config.ConfigUtil
import io.akkord.cluster.node.FileTrees
import io.akkord.core.supervisor.event.GraphEvent
import io.akkord.persistence.replay.GraphJournal
import java.nio.file.{Files, Path}
import java.util.concurrent.{CompletionStage, TimeUnit}
import org.scalatest.Outcome
import org.scalatest.flatspec.FixtureAnyFlatSpec
import org.scalatest.matchers.should.Matchers
import scala.jdk.CollectionConverters._
import scala.util.Using

/** Gives each test an empty directory for its journal and results. */
abstract class AkkordSpec extends FixtureAnyFlatSpec with Matchers {

  override type FixtureParam = Path

  override protected def withFixture(test: OneArgTest): Outcome = {
    val directory = Files.createTempDirectory("akkord-spec")
    try withFixture(test.toNoArgTest(directory))
    finally FileTrees.delete(directory)
  }

  protected def await[T](stage: CompletionStage[T]): T = stage.toCompletableFuture.get(1, TimeUnit.MINUTES)

  /** Reads and verifies the history of a graph in a journal that no node has open. */
  protected def events(directory: Path, graph: String): Seq[GraphEvent] =
    Using.resource(GraphJournal.open(directory.resolve("journal"))) { journal =>
      val history = journal.history(s"graph|$graph")
      history.damage shouldBe empty
      history.events.asScala.map(_.event).toSeq
    }

  /** Writes a path as a HOCON string, in which a backslash would begin an escape. */
  protected def quoted(path: Path): String = ConfigUtil.quoteString(path.toString)
}
