package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Applies every example file that contains Tepui resources, checks that it works, and removes it. */
@SystemTest
class ExamplesTest {
    /**
     * Examples of software that uses Tepui resources, or that need AWS, several namespaces or several regions. They
     * have their own tests.
     */
    private static final Set<String> OTHERS = Set.of(
            "application.yaml",
            "apps",
            "testing",
            "prices.yaml",
            "migration.yaml",
            "shared-pool.yaml",
            "global-table.yaml");

    @ClusterTest
    void shouldServeEveryExample(TestCluster cluster) throws IOException {
        List<Path> files;
        try (Stream<Path> found = Files.list(ProjectFiles.find().root().resolve("examples"))) {
            files = found.filter(file -> !OTHERS.contains(file.getFileName().toString()))
                    .sorted()
                    .toList();
        }
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            tryOut(file, cluster);
        }
    }

    private static void tryOut(Path file, TestCluster cluster) throws IOException {
        List<GenericKubernetesResource> objects = objects(file);
        assertThat(objects).as(file.toString()).isNotEmpty();
        try {
            objects.forEach(cluster::apply);
            objects.forEach(cluster::awaitReady);
        } finally {
            // Deletes tables before their pool, whose deletion would wait for them.
            objects.stream()
                    .sorted(Comparator.comparing(object -> !object.getKind().equals("Table")))
                    .forEach(cluster::remove);
        }
    }

    static List<GenericKubernetesResource> objects(Path file) throws IOException {
        return Stream.of(Files.readString(file).split("(?m)^---$"))
                .map(document -> Serialization.unmarshal(document, GenericKubernetesResource.class))
                .toList();
    }
}
