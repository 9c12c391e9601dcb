package dev.tepui.e2e.process;

import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SearchPath;
import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Terraform and its AWS provider from the PATH, as {@code build/install-clients --nightly} installs them. */
public final class Terraform {
    private static final String PROGRAM = "terraform";

    private final ExternalCommand program;

    /**
     * Prepares a working directory. Fails the test if Terraform is not installed.
     *
     * @param configuration a file in src/test/terraform
     * @param variables the values of that file's variables
     */
    public Terraform(Path directory, String configuration, Map<String, String> variables) throws IOException {
        Path provider = provider();
        TestEnvironment.requireInstalled("Terraform with its provider for AWS", provider != null);
        Files.copy(
                ProjectFiles.find().root().resolve("e2e/src/test/terraform").resolve(configuration),
                directory.resolve("main.tf"));
        // Uses the installed provider, so that Terraform does not contact a registry.
        Files.writeString(
                directory.resolve("terraform.rc"),
                "provider_installation {\n  dev_overrides {\n    \"hashicorp/aws\" = \"" + provider + "\"\n  }\n}\n");
        Map<String, String> environment = new HashMap<>(Map.of(
                "TF_CLI_CONFIG_FILE",
                directory.resolve("terraform.rc").toString(),
                "TF_IN_AUTOMATION",
                "1",
                "CHECKPOINT_DISABLE",
                "1",
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_CONFIG_FILE",
                directory.resolve("no-config").toString(),
                "AWS_SHARED_CREDENTIALS_FILE",
                directory.resolve("no-credentials").toString()));
        variables.forEach((name, value) -> environment.put("TF_VAR_" + name, value));
        program = new ExternalCommand(PROGRAM, environment, directory);
    }

    /** The provider's directory, which conda-forge installs next to the binary; null if it does not exist. */
    private static Path provider() throws IOException {
        for (Path folder : SearchPath.directories().toList()) {
            Path plugins = folder.resolveSibling("plugins").resolve("registry.terraform.io/hashicorp/aws");
            if (Files.isExecutable(folder.resolve(PROGRAM)) && Files.isDirectory(plugins)) {
                try (Stream<Path> files = Files.walk(plugins)) {
                    return files.filter(Files::isRegularFile)
                            .map(Path::getParent)
                            .findFirst()
                            .orElse(null);
                }
            }
        }
        return null;
    }

    /** Runs a Terraform command with options. */
    public ExternalCommand.Output run(String command, String... options) {
        List<String> line = new ArrayList<>(List.of(command, "-input=false", "-no-color"));
        line.addAll(List.of(options));
        return program.run(line);
    }

    /** Throws AssertionError unless the plan is empty. */
    public void planShowsNothing(String... variables) {
        List<String> options = new ArrayList<>(List.of("-detailed-exitcode"));
        options.addAll(List.of(variables));
        run("plan", options.toArray(String[]::new)).ok().shows("No changes");
    }
}
