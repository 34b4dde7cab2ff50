package io.akkord.samples.project;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.WorkspaceReader;
import org.eclipse.aether.repository.WorkspaceRepository;
import org.jspecify.annotations.Nullable;

/** Akkord's modules as they lie here, and the project that uses them, as if all were in a repository. */
final class ThisBuild implements WorkspaceReader {

    static final String VERSION = "0.5.0";

    private static final Path ROOT = Path.of("../../../..");

    private final WorkspaceRepository repository = new WorkspaceRepository("akkord");
    private final Path project;
    private final Map<String, Path> modules;

    ThisBuild(Path project) throws IOException {
        this.project = project;
        try (Stream<Path> poms = Files.walk(ROOT, 4)) {
            this.modules = poms.filter(file -> file.endsWith("pom.xml"))
                    .collect(Collectors.toMap(ThisBuild::artifact, Function.identity()));
        }
    }

    private static String artifact(Path pom) {
        try (Reader text = Files.newBufferedReader(pom)) {
            return new MavenXpp3Reader().read(text).getArtifactId();
        } catch (IOException | XmlPullParserException e) {
            throw new IllegalStateException(pom + " cannot be read", e);
        }
    }

    /** Copies the POMs and the jars of this build into a folder, as {@code mvn install} would. */
    void installInto(Path repository) throws IOException {
        for (Map.Entry<String, Path> module : modules.entrySet()) {
            String name = module.getKey() + "-" + VERSION;
            Path folder = Files.createDirectories(
                    repository.resolve("io/akkord").resolve(module.getKey()).resolve(VERSION));
            Files.copy(module.getValue(), folder.resolve(name + ".pom"));
            String jar = name + ".jar";
            Path built = module.getValue().resolveSibling("target").resolve(jar);
            if (Files.exists(built)) {
                Files.copy(built, folder.resolve(jar));
            }
        }
    }

    @Override
    public WorkspaceRepository getRepository() {
        return repository;
    }

    @Override
    public @Nullable File findArtifact(Artifact artifact) {
        if (artifact.getGroupId().equals("example")) {
            return project.toFile();
        }
        Path pom = artifact.getGroupId().equals("io.akkord") ? modules.get(artifact.getArtifactId()) : null;
        if (pom == null) {
            return null;
        }
        if (!artifact.getClassifier().isEmpty()) {
            return pom.resolveSibling("target/%s-%s-%s.jar"
                            .formatted(artifact.getArtifactId(), artifact.getVersion(), artifact.getClassifier()))
                    .toFile();
        }
        return artifact.getExtension().equals("pom")
                ? pom.toFile()
                : pom.resolveSibling("target/classes").toFile();
    }

    @Override
    public List<String> findVersions(Artifact artifact) {
        return List.of();
    }
}
