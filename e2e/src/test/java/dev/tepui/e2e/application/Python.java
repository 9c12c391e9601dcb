package dev.tepui.e2e.application;

import dev.tepui.e2e.process.CacheDirectory;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ProjectFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Locates a Python interpreter with the AWS SDK: the system's, or the one that {@code build/install-clients} installs.
 */
public final class Python {
    /** Only SDK versions that have this class read a service endpoint from the environment. */
    private static final String PATH_OF_SDK =
            "import sys, boto3; from botocore.configprovider import ConfiguredEndpointProvider; print(sys.executable)";

    private Python() {}

    /** Returns the interpreter, or empty if there is none. Runs the candidates to check them. */
    public static Optional<String> find() {
        return Stream.of("python3", CacheDirectory.resolve("python/bin/python3").toString())
                .filter(name -> ExternalCommand.isInstalled(name)
                        || Path.of(name).toFile().canExecute())
                .map(name -> new ExternalCommand(name, Map.of(), Path.of(".")).run(List.of("-c", PATH_OF_SDK)))
                .filter(output -> output.code() == 0)
                .map(output -> output.text().strip())
                .findFirst();
    }

    /** Returns the path of a script in {@code src/test/python}. */
    static Path script(String name) {
        return ProjectFiles.find().root().resolve("e2e/src/test/python").resolve(name);
    }
}
