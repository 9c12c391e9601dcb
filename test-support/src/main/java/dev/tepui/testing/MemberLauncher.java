package dev.tepui.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Starts members as child processes, with the JVM options and the environment of the image.
 *
 * @param wrapper a command that replaces itself with the JVM, or empty
 * @param jvmOptions override those of the image
 */
public record MemberLauncher(ProjectFiles project, String classPath, List<String> wrapper, List<String> jvmOptions) {
    /** Starts a member with these additional variables. Its output is appended to the log. */
    public ChildProcess start(Map<String, String> settings, Path directory, Path log) {
        List<String> arguments = new ArrayList<>(project.storageNodeOptions());
        arguments.addAll(jvmOptions);
        arguments.addAll(List.of("-cp", classPath, "dev.tepui.storage.Main"));
        Map<String, String> environment = new HashMap<>(project.storageNodeEnvironment());
        environment.putAll(settings);
        return ChildProcess.startJava(wrapper, arguments, environment, directory, log);
    }
}
