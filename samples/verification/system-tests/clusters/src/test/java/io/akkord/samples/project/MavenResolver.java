package io.akkord.samples.project;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactDescriptorResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.graph.visitor.PreorderNodeListGenerator;

/**
 * Finds the dependencies of a project as its owner's Maven would, with the artifacts of this build.
 *
 * @param properties system properties of that Maven
 */
record MavenResolver(Path pom, Map<String, String> properties) {

    private interface Question<T> {
        T ask(RepositorySystem maven, RepositorySystemSession session, CollectRequest wanted) throws Exception;
    }

    /** Downloads the jars. */
    String classPath() throws Exception {
        return answer((maven, session, wanted) -> maven
                .resolveDependencies(
                        session,
                        new DependencyRequest(wanted, DependencyFilterUtils.classpathFilter(JavaScopes.RUNTIME)))
                .getArtifactResults()
                .stream()
                .map(result -> result.getArtifact().getFile().getAbsolutePath())
                .collect(Collectors.joining(":")));
    }

    /** Reads only the POMs. */
    List<Artifact> artifacts() throws Exception {
        return answer((maven, session, wanted) -> {
            PreorderNodeListGenerator nodes = new PreorderNodeListGenerator();
            maven.collectDependencies(session, wanted).getRoot().accept(nodes);
            return nodes.getArtifacts(true);
        });
    }

    private <T> T answer(Question<T> question) throws Exception {
        try (Context maven = Runtimes.INSTANCE
                .getRuntime()
                .create(ContextOverrides.create().withUserSettings(true).build())) {
            DefaultRepositorySystemSession session =
                    new DefaultRepositorySystemSession(maven.repositorySystemSession());
            Map<String, String> system = new HashMap<>(session.getSystemProperties());
            // Only Akkord's own build has it.
            system.remove("native.platform");
            system.putAll(properties);
            session.setSystemProperties(system).setWorkspaceReader(new ThisBuild(pom));
            Artifact itself = new DefaultArtifact("example", "program", "pom", "1.0");
            ArtifactDescriptorResult described = maven.repositorySystem()
                    .readArtifactDescriptor(
                            session, new ArtifactDescriptorRequest(itself, maven.remoteRepositories(), ""));
            CollectRequest wanted = new CollectRequest(
                            described.getDependencies(), described.getManagedDependencies(), maven.remoteRepositories())
                    .setRootArtifact(itself);
            return question.ask(maven.repositorySystem(), session, wanted);
        }
    }
}
