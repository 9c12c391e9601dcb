package dev.tepui.e2e.cluster;

import dev.tepui.e2e.kube.kubelet.JavaProgram;
import dev.tepui.e2e.kube.kubelet.KubeletSettings;
import dev.tepui.e2e.kube.kubelet.LocalImages;
import dev.tepui.testing.ProjectFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The settings of a local cluster.
 *
 * @param directory the directory for data, API objects, logs and the kubeconfig
 * @param project the built checkout
 * @param images the processes that replace container images
 * @param operator whether to run the operator
 * @param apiPort the port of the Kubernetes API on 127.0.0.1; 0 for any
 * @param endpointPorts candidate ports on 127.0.0.1; the first free one is forwarded to the default pool's endpoint.
 *     May be empty
 * @param progress the receiver of progress messages, one line each
 */
public record LocalClusterOptions(
        Path directory,
        ProjectFiles project,
        LocalImages images,
        boolean operator,
        int apiPort,
        List<Integer> endpointPorts,
        Consumer<String> progress) {

    static final String STORAGE_NODE_IMAGE = "tepui/storage-node";
    private static final String STORAGE_NODE_MAIN = "dev.tepui.storage.Main";

    /** Options for tests: the whole product, on any free ports and without progress output. */
    public static LocalClusterOptions product(Path directory, ProjectFiles project) {
        return product(directory, project, project.fastStartOptions());
    }

    /** The same, with the JVM options that members get in addition to those of their image. */
    public static LocalClusterOptions product(Path directory, ProjectFiles project, List<String> memberOptions) {
        List<String> jvm = new ArrayList<>(project.storageNodeOptions());
        jvm.addAll(memberOptions);
        JavaProgram storageNode = new JavaProgram(jvm, project.storageNodeClassPath(), List.of(STORAGE_NODE_MAIN));
        return new LocalClusterOptions(
                directory,
                project,
                new LocalImages(Map.of(STORAGE_NODE_IMAGE, storageNode.with(project.storageNodeEnvironment()))),
                true,
                0,
                List.of(),
                line -> {});
    }

    /** Returns a copy for interactive use, with fixed ports and progress output. */
    LocalClusterOptions interactive(int port, List<Integer> endpoints, Consumer<String> lines) {
        return new LocalClusterOptions(directory, project, images, operator, port, endpoints, lines);
    }

    /** Returns a copy with additional launchers, keyed by image name. */
    public LocalClusterOptions with(Map<String, LocalImages.Launcher> programs) {
        Map<String, LocalImages.Launcher> all = new TreeMap<>(images.launchers());
        all.putAll(programs);
        return new LocalClusterOptions(
                directory, project, new LocalImages(all), operator, apiPort, endpointPorts, progress);
    }

    /** Returns a copy without the operator and with other images, for tests of the local cluster itself. */
    public LocalClusterOptions standIn(LocalImages programs) {
        return new LocalClusterOptions(directory, project, programs, false, apiPort, endpointPorts, progress);
    }

    KubeletSettings kubelet() {
        return KubeletSettings.under(directory, images);
    }
}
