package dev.tepui.e2e.operator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A sample manifest for the AWS Controllers for Kubernetes, with only the apiVersion changed.
 *
 * @param advisedFields the fields that the ACK.Advisory condition must name, as listed in the file's first line
 */
record AckManifest(String name, String text, List<String> advisedFields) {
    static List<AckManifest> all() throws IOException {
        List<AckManifest> manifests = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/ack"))) {
            for (Path file : files.sorted().toList()) {
                manifests.add(read(file));
            }
        }
        return manifests;
    }

    private static AckManifest read(Path file) throws IOException {
        String text = Files.readString(file);
        String advised = text.lines().findFirst().orElseThrow().replace("# advises: ", "");
        return new AckManifest(
                "ack-" + file.getFileName().toString().replace(".yaml", ""),
                text.replace("dynamodb.services.k8s.aws/v1alpha1", "tepui.dev/v1alpha1"),
                advised.equals("nothing") ? List.of() : List.of(advised.split(", ")));
    }
}
