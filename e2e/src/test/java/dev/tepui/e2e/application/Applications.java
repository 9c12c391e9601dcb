package dev.tepui.e2e.application;

import dev.tepui.e2e.kube.kubelet.JavaProgram;
import dev.tepui.e2e.kube.kubelet.LocalImages;
import dev.tepui.e2e.process.ExternalCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The same sample application in three languages. Its arguments are its own table and a neighbour's table; it succeeds
 * if it can use the first and is denied access to the second. Its name is also its image name in the local cluster.
 */
public final class Applications {
    /** The languages. Each is also an image name and the value that the application writes as {@code pk}. */
    public static final List<String> LANGUAGES = List.of("java", "javascript", "python");

    private Applications() {}

    /** Returns the launchers by image name. */
    public static Map<String, LocalImages.Launcher> images() {
        return Map.of(
                "java",
                new JavaProgram(
                        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                        classPath(),
                        List.of(Application.class.getName())),
                "javascript",
                surroundings -> List.of("node", javascript()),
                "python",
                surroundings -> List.of(
                        Python.find().orElseThrow(),
                        Python.script("application.py").toString()));
    }

    /** Fails the test if the SDK of a language is not installed. */
    public static void requireSdks() throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());
        ExternalCommand.require("the AWS SDK for Python", Python.find().isPresent());
    }

    /** Returns this process's class path, for a process that runs in another directory. */
    public static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String javascript() {
        try {
            return JavaScript.script("application.mjs").toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
