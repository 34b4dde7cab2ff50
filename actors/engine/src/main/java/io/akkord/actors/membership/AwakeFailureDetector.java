package io.akkord.actors.membership;

import akka.event.EventStream;
import akka.remote.PhiAccrualFailureDetector;
import com.typesafe.config.Config;
import io.akkord.execution.clock.AwakeClock;
import java.util.concurrent.TimeUnit;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

/**
 * Akka's failure detector by the {@link AwakeClock}: a node that stood still does not find, when it goes on, that all others are
 * unreachable. Akka makes one for each of them, by the class's name in {@code akka.cluster.failure-detector}.
 */
public final class AwakeFailureDetector extends PhiAccrualFailureDetector {

    private static final class Millis extends Clock {
        @Override
        public Object apply() {
            return apply$mcJ$sp();
        }

        @Override
        public long apply$mcJ$sp() {
            return TimeUnit.NANOSECONDS.toMillis(AwakeClock.nanoTime());
        }
    }

    /** As Akka calls it, with the section of the detector's settings. */
    public AwakeFailureDetector(Config settings, EventStream events) {
        super(
                settings.getDouble("threshold"),
                settings.getInt("max-sample-size"),
                time(settings, "min-std-deviation"),
                time(settings, "acceptable-heartbeat-pause"),
                time(settings, "expected-response-after"),
                Option.apply(events),
                new Millis());
    }

    private static FiniteDuration time(Config settings, String key) {
        return DurationConverters.toScala(settings.getDuration(key));
    }
}
