package dev.tepui.junit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Builds the command line of the server. */
final class ServerCommand {
    private static final int MINIMUM_JAVA_VERSION = 25;
    private static final Pattern JAVA_VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(?:1\\.)?(\\d+)");

    private ServerCommand() {}

    static List<String> serve(Settings settings, List<String> manifests, boolean throttling) {
        List<String> command = new ArrayList<>(tepui(settings));
        command.addAll(List.of("serve", "--port", "0", "--exit-on-stdin-close"));
        if (!throttling) {
            command.add("--no-throttling");
        }
        for (String manifest : manifests) {
            command.add("--apply");
            command.add(Path.of(manifest).toAbsolutePath().normalize().toString());
        }
        return List.copyOf(command);
    }

    /**
     * Returns the equivalent of the {@code tepui} binary. Unpacks the bundled server unless an installed one is set.
     */
    static List<String> tepui(Settings settings) {
        return settings.executable().map(List::of).orElseGet(() -> bundled(settings));
    }

    private static List<String> bundled(Settings settings) {
        Path javaHome = settings.javaHome();
        checkJavaVersion(javaHome);
        List<Path> files = BundledServer.unpack(settings.cacheDirectory());
        return List.of(
                javaHome.resolve("bin/java").toString(),
                "@" + files.get(0).resolveSibling("serve.options"),
                "-cp",
                files.stream()
                        .map(Path::toString)
                        .filter(file -> file.endsWith(".jar"))
                        .collect(Collectors.joining(File.pathSeparator)),
                "dev.tepui.cli.Tepui");
    }

    private static void checkJavaVersion(Path javaHome) {
        String remedy = " Run the tests with JDK " + MINIMUM_JAVA_VERSION + " or newer, set TEPUI_JAVA_HOME to such a"
                + " JDK, or set TEPUI_EXECUTABLE to an installed tepui.";
        Matcher version;
        try {
            version = JAVA_VERSION.matcher(Files.readString(javaHome.resolve("release")));
        } catch (IOException e) {
            throw new ExtensionConfigurationException(
                    "The Tepui server cannot start, because " + javaHome + " is not a JDK." + remedy, e);
        }
        if (version.find() && Integer.parseInt(version.group(1)) < MINIMUM_JAVA_VERSION) {
            throw new ExtensionConfigurationException(
                    "The Tepui server cannot run on Java " + version.group(1) + " in " + javaHome + "." + remedy);
        }
    }
}
