package dev.tepui.e2e.kube.kubelet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A Java application that replaces a container image and runs on this process's JDK. It resolves names only through the
 * cluster's hosts file.
 *
 * @param options JVM options and {@code @file} references, may be empty
 * @param classPath class path, or null when the options name what to run
 * @param main main class, or the rest of the command line when the class path is null
 */
public record JavaProgram(List<String> options, String classPath, List<String> main) implements LocalImages.Launcher {

    @Override
    public List<String> command(LocalImages.PodPaths surroundings) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Djdk.net.hosts.file=" + surroundings.hostsFile());
        command.add("-Djava.io.tmpdir=" + surroundings.temporary());
        command.add("-Dvertx.disableDnsResolver=true");
        command.addAll(options);
        if (classPath != null) {
            command.add("-cp");
            command.add(classPath);
        }
        command.addAll(main);
        return command;
    }

    /** Returns a launcher that also sets the image's environment variables. */
    public LocalImages.Launcher with(Map<String, String> environment) {
        return surroundings -> {
            List<String> command = new ArrayList<>(List.of("env"));
            environment.forEach((name, value) -> command.add(name + "=" + value));
            command.addAll(command(surroundings));
            return command;
        };
    }
}
