package dev.tepui.cli.command;

import dev.tepui.admin.text.Printable;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.failure.FailureText;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Times;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/** The top-level command, with the flags that all commands share. */
@Command(
        name = "tepui",
        description = "Runs and operates Tepui. As a kubectl plugin, run it as: kubectl tepui COMMAND",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = Plugin.Version.class,
        subcommands = {
            Plugin.Serve.class,
            StatusCommand.class,
            ConnectCommand.class,
            TopCommand.class,
            SlowCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            ChangesCommand.class,
            UndoCommand.class,
            CloneCommand.class,
            KeptCommand.class,
            Plugin.Purge.class,
            Plugin.Migrate.class,
            VerifyCommand.class,
            ReplaceCommand.class,
            RecoverCommand.class,
            ReattachCommand.class,
            ReportCommand.class,
            CompletionCommand.class,
            CompleteCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success.",
            "1:The command failed.",
            "2:The arguments are invalid.",
            "3:The command found a problem in the pool, or in the source of a migration.",
            "4:The command stopped waiting. The operation continues."
        })
public final class Plugin {
    private static final int HELP_COLUMNS = 100;

    /** The formats of {@code --output}, named as the user types them. */
    enum Format {
        text,
        json,
        yaml
    }

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The namespace. Defaults to that of the context.")
    private String namespace;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The kubeconfig context.")
    private String context;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The kubeconfig file.")
    private Path kubeconfig;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            description = "One of ${COMPLETION-CANDIDATES}. Defaults to text.")
    private Format format;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Prints this help.")
    private boolean help;

    @Option(names = "--version", versionHelp = true, description = "Prints the version.")
    private boolean version;

    private Plugin() {}

    /** The parser of all commands. It reports each failure as one line on standard error. */
    public static CommandLine commandLine() {
        return new CommandLine(new Plugin())
                .setExpandAtFiles(false)
                .setUsageHelpWidth(HELP_COLUMNS)
                .setUsageHelpLongOptionsMaxWidth(HELP_COLUMNS / 3)
                .registerConverter(
                        Duration.class,
                        text -> Times.duration(text)
                                .filter(Duration::isPositive)
                                .orElseThrow(() -> new TypeConversionException(
                                        "'" + text + "' is not a duration such as 90s, 10m or 1h30m")))
                .setParameterExceptionHandler((failure, arguments) -> reportUsage(failure))
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    command.getErr().println("error: " + Printable.ofLines(FailureText.of(failure)));
                    return failure instanceof CommandException known ? known.exitCode() : ExitCode.FAILED;
                });
    }

    private static int reportUsage(ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        command.getErr()
                .println("error: " + failure.getMessage().replaceFirst("\\.$", "") + ". See: "
                        + command.getCommandSpec().qualifiedName() + " --help");
        return ExitCode.USAGE;
    }

    Cluster openCluster() {
        return Cluster.open(kubeconfig, context, namespace);
    }

    /** The namespace that the user has specified, or null. */
    String namespace() {
        return namespace;
    }

    Format format() {
        return Objects.requireNonNullElse(format, Format.text);
    }

    /** Lists {@code serve} in the help. The entry point runs the real command, without loading these. */
    @Command(name = "serve", description = "Runs a standalone server for development and tests.")
    static final class Serve implements Runnable {
        @Override
        public void run() {
            throw new CommandException(ExitCode.USAGE, "The command serve must be the first argument.");
        }
    }

    /** The version in the manifest of the JAR. */
    static final class Version implements CommandLine.IVersionProvider {
        static String text() {
            return "tepui "
                    + Objects.requireNonNullElse(Plugin.class.getPackage().getImplementationVersion(), "development");
        }

        @Override
        public String[] getVersion() {
            return new String[] {text()};
        }
    }

    /** Groups the commands for live migration. The parser rejects it without a subcommand. */
    @Command(
            name = "migrate",
            description = "Prepares the live migration of a table from DynamoDB.",
            synopsisSubcommandLabel = "COMMAND",
            subcommands = MigratePlanCommand.class)
    static final class Migrate {}

    /** Groups the commands that delete kept data. The parser rejects it without a subcommand. */
    @Command(
            name = "purge",
            description = "Deletes kept data now, so that its deletion can no longer be undone.",
            synopsisSubcommandLabel = "COMMAND",
            subcommands = {PurgeKeptCommand.OfTable.class, PurgeKeptCommand.OfBackup.class, PurgeVolumesCommand.class})
    static final class Purge {}
}
