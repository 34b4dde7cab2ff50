package io.akkord.storage.testkit;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;

/** Class paths from Maven's repositories, untouched by the versions that Akkord pins. */
final class Jars {
    private Jars() {}

    /** @param artifacts each as {@code group:name:version} */
    static List<String> of(String... artifacts) throws IOException {
        List<Dependency> wanted = Arrays.stream(artifacts)
                .map(artifact -> new Dependency(new DefaultArtifact(artifact), JavaScopes.RUNTIME))
                .toList();
        try (Context maven = Runtimes.INSTANCE
                .getRuntime()
                .create(ContextOverrides.create().withUserSettings(true).build())) {
            DependencyRequest request = new DependencyRequest(
                    new CollectRequest(wanted, List.of(), maven.remoteRepositories()),
                    DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME));
            return maven
                    .repositorySystem()
                    .resolveDependencies(maven.repositorySystemSession(), request)
                    .getArtifactResults()
                    .stream()
                    .map(result -> result.getArtifact().getFile().getAbsolutePath())
                    .toList();
        } catch (DependencyResolutionException e) {
            throw new IOException("Maven cannot fetch " + List.of(artifacts), e);
        }
    }
}
