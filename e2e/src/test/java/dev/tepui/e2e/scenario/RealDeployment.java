package dev.tepui.e2e.scenario;

import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** The manifests of {@link TotalLossDrill} on real Kubernetes, with an object store that outlives their namespace. */
final class RealDeployment {
    /** The object store is a directory of the host. Each claim needs a new PersistentVolume. */
    private static final String OBJECT_STORE = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %1$s}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteMany]
              hostPath: {path: "%2$s"}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: objects}
            spec:
              accessModes: [ReadWriteMany]
              storageClassName: ""
              volumeName: %1$s
              resources: {requests: {storage: 1Gi}}
            """;

    private final RealCluster cluster;
    private final String namespace;
    private final Path directory;
    private final List<String> volumes = new ArrayList<>();

    RealDeployment(RealCluster cluster, String purpose) throws IOException {
        this.cluster = cluster;
        this.namespace = purpose + "-" + UUID.randomUUID().toString().substring(0, 8);
        this.directory = ProjectFiles.find().root().resolve("e2e/target/kubernetes/" + namespace);
        Files.createDirectories(manifests());
        Files.writeString(manifests().resolve("shop.yaml"), TotalLossDrill.manifests(""));
        Files.setPosixFilePermissions(
                Files.createDirectory(directory.resolve("bucket")), PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    String namespace() {
        return namespace;
    }

    /** The directory that a GitOps tool would apply. */
    Path manifests() {
        return directory.resolve("manifests");
    }

    /** Creates the namespace and applies the manifests. The caller closes the returned client of the pool. */
    DynamoDbClient deploy() throws IOException {
        return deploy(() -> {});
    }

    /** @param beforeManifests runs in the new namespace */
    DynamoDbClient deploy(Runnable beforeManifests) throws IOException {
        Files.writeString(manifests().resolve("objects.yaml"), newObjectStore());
        List<String> commands = ManualCommands.of("docs/total-loss.md", "Recovery");
        run(commands.getFirst());
        beforeManifests.run();
        commands.stream().skip(1).forEach(this::run);
        return cluster.dynamoDb(namespace);
    }

    /** The manifests of the PVC {@code objects} and of a new volume for it. */
    String newObjectStore() {
        volumes.add(namespace + "-" + volumes.size());
        return OBJECT_STORE.formatted(volumes.getLast(), directory.resolve("bucket"));
    }

    /** Deletes the namespace and the volumes of its members, which the operator would otherwise reattach. */
    void lose() {
        String poolId = new RealPool(cluster, namespace).status("poolID");
        cluster.deleteNamespace(namespace);
        cluster.run("kubectl delete persistentvolumes --selector tepui.dev/pool-id=" + poolId);
    }

    /** Runs a command of the manual, which names the namespace {@code shop} and the directory {@code manifests/}. */
    void run(String command) {
        cluster.run(command.replace("shop", namespace).replace("manifests/", manifests() + "/"));
    }

    void delete() {
        cluster.deleteNamespace(namespace);
        cluster.run("kubectl delete persistentvolume " + String.join(" ", volumes));
    }
}
