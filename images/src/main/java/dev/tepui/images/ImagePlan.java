package dev.tepui.images;

import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The contents and configuration of an image.
 *
 * @param name the image name
 * @param title a one-line description
 * @param programLayers the layers above the shared base layers
 * @param entrypoint the command, with absolute paths
 * @param environment the variables in addition to those of all images
 * @param ports the TCP ports
 * @param jars the jars of the build that the image contains
 * @param billOfMaterials Maven's metadata of these jars, as CycloneDX JSON
 */
record ImagePlan(
        ImageName name,
        String title,
        List<FileEntriesLayer> programLayers,
        List<String> entrypoint,
        Map<String, String> environment,
        Set<Integer> ports,
        List<Path> jars,
        Path billOfMaterials) {

    /** The user and group, which match those of the pods. */
    static final String USER = "65532:65532";

    /** The application directory in the image. */
    static final String APP = "/app";

    static final String JAVA_PROGRAM = Base.JAVA + "/bin/java";

    Map<String, String> labels() {
        return Map.of(
                "org.opencontainers.image.title",
                name.repository(),
                "org.opencontainers.image.description",
                title,
                "org.opencontainers.image.version",
                name.tag(),
                "org.opencontainers.image.vendor",
                "Tepui",
                "org.opencontainers.image.licenses",
                "Apache-2.0");
    }
}
