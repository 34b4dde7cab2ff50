package io.akkord.actors.membership;

import akka.cluster.ConfigValidation;
import akka.cluster.Invalid;
import akka.cluster.JoinConfigCompatChecker;
import akka.cluster.Valid;
import com.typesafe.config.Config;
import io.akkord.core.message.Build;
import java.util.List;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps nodes of other protocols out of the cluster. Akka asks on both sides, with what the other one's configuration says,
 * before a node joins; a {@link Build#SILENT} node is shut out by the side that knows better.
 */
public final class JoinCheck extends JoinConfigCompatChecker {

    @Override
    public Seq<String> requiredKeys() {
        return CollectionConverters.asScala(List.of(VersionAnnouncement.PROTOCOL))
                .toList();
    }

    @Override
    public ConfigValidation check(Config toCheck, Config actualConfig) {
        Build other = toCheck.hasPath(VersionAnnouncement.PROTOCOL)
                ? new Build(toCheck.getInt(VersionAnnouncement.PROTOCOL), "")
                : Build.SILENT;
        return VersionAnnouncement.build(actualConfig)
                .refusal("this node", "the other one", other)
                .<ConfigValidation>map(why ->
                        new Invalid(CollectionConverters.asScala(List.of(why)).toList()))
                .orElse(Valid.getInstance());
    }
}
