package dev.tepui.cli.serve;

import dev.tepui.storage.node.standalone.DeclaredTable;
import dev.tepui.storage.node.standalone.StandaloneServer;
import dev.tepui.storage.wire.http.AllowedOrigins;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs the standalone server until a signal stops the process. */
@Command(
        name = "serve",
        sortOptions = false,
        description = "Runs a standalone server for development and tests. It accepts any credentials.")
public final class ServeCommand implements Callable<Integer> {
    private static final int PORT_MAX = 65_535;
    private static final int DAX_PORT = 8111;

    @Spec
    private CommandSpec command;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "8000",
            description = "The port of the DynamoDB API; 0 selects a free one. Defaults to 8000.")
    private int port;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description = "The address to listen on. Defaults to 127.0.0.1.")
    private InetAddress address;

    @Option(
            names = "--allow-origin",
            paramLabel = "ORIGIN",
            description = "Also serves the web pages of this origin, besides those on localhost. Repeatable.")
    private List<String> origins = new ArrayList<>();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Keeps the data in this directory. Defaults to a temporary one that is deleted on exit.")
    private Path data;

    @Option(
            names = "--apply",
            paramLabel = "PATH",
            description = "Creates or updates the tables that a file or directory defines. Repeatable.")
    private List<Path> manifests = new ArrayList<>();

    @Option(
            names = "--region",
            paramLabel = "REGION",
            defaultValue = "us-east-1",
            description = "The region in ARNs and stream records. Defaults to us-east-1.")
    private String region;

    @Option(names = "--no-throttling", description = "Does not enforce the capacity limits of tables.")
    private boolean noThrottling;

    @Option(names = "--dax", description = "Also serves DAX clients.")
    private boolean dax;

    @Option(
            names = "--dax-port",
            paramLabel = "PORT",
            description = "The DAX port; implies --dax. Defaults to 8111, or to a free port with --port 0.")
    private Integer daxPort;

    @Option(
            names = "--exit-on-stdin-close",
            description = "Stops when standard input is closed, for example because the parent process has died.")
    private boolean exitOnStdinClose;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    private boolean help;

    @Override
    public Integer call() {
        checkPort("--port", port);
        OptionalInt accelerator = acceleratorPort();
        accelerator.ifPresent(number -> checkPort("--dax-port", number));
        // Event loops share a port by its number, so the second server would not fail to bind.
        if (port != 0 && accelerator.equals(OptionalInt.of(port))) {
            throw new ParameterException(command.commandLine(), "--port and --dax-port must differ");
        }
        if (!region.matches("[a-z0-9]+(-[a-z0-9]+)*")) {
            throw new ParameterException(command.commandLine(), "--region must be a name such as eu-west-1");
        }
        AllowedOrigins allowed = allowedOrigins();
        ServerProcess process = new ServerProcess();
        if (exitOnStdinClose) {
            process.stopWhenStdinCloses();
        }
        return process.run(
                data,
                directory -> new StandaloneServer.Settings(
                        directory, address, port, accelerator, region, !noThrottling, allowed),
                readManifests());
    }

    private AllowedOrigins allowedOrigins() {
        try {
            return AllowedOrigins.of(origins);
        } catch (IllegalArgumentException malformed) {
            throw new ParameterException(command.commandLine(), "--allow-origin " + malformed.getMessage(), malformed);
        }
    }

    private OptionalInt acceleratorPort() {
        if (daxPort != null) {
            return OptionalInt.of(daxPort);
        }
        return dax ? OptionalInt.of(port == 0 ? 0 : DAX_PORT) : OptionalInt.empty();
    }

    private void checkPort(String option, int number) {
        if (number < 0 || number > PORT_MAX) {
            throw new ParameterException(
                    command.commandLine(), option + " must be from 0 to " + PORT_MAX + ", not " + number);
        }
    }

    /** Reads in parallel with the start of the server. */
    private CompletableFuture<List<DeclaredTable>> readManifests() {
        return manifests.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : CompletableFuture.supplyAsync(
                        () -> new TableManifests(region, ServerProcess::report).read(manifests),
                        task -> Thread.ofPlatform().daemon().name("manifests").start(task));
    }
}
