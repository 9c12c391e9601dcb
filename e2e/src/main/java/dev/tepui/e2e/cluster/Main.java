package dev.tepui.e2e.cluster;

import dev.tepui.testing.ProjectFiles;
import java.util.Map;

/** The command-line entry point of {@code make up} and {@code make down}; not for direct use. */
public final class Main {

    private static final Map<String, Command> COMMANDS = Map.of(
            "up",
            new UpCommand(),
            "up-regions",
            new RegionsCommand(),
            "run",
            new RunCommand(),
            "down",
            new DownCommand());

    /** A subcommand. */
    interface Command {

        /**
         * Runs the subcommand.
         *
         * @return the exit code; a command that returns a non-zero code has printed the reason
         */
        int run(ProjectFiles project, ClusterHome home);
    }

    private Main() {}

    /** Runs the command that the only argument names. */
    public static void main(String[] arguments) {
        Command command = arguments.length == 1 ? COMMANDS.get(arguments[0]) : null;
        if (command == null) {
            System.err.println("usage: up | up-regions | down");
            System.exit(2);
            return;
        }
        ProjectFiles project = ProjectFiles.find();
        System.exit(command.run(project, ClusterHome.of(project)));
    }
}
