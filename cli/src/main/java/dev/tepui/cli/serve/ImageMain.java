package dev.tepui.cli.serve;

import dev.tepui.storage.Main;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of the storage node image, which lacks the libraries of the other commands. */
@Command(
        name = "tepui",
        subcommands = {ServeCommand.class, RelayCommand.class},
        description = "Without arguments, runs a pool member.")
public final class ImageMain {
    private ImageMain() {}

    /** Runs a pool member if there are no arguments, otherwise a command. */
    public static void main(String[] arguments) {
        if (arguments.length == 0) {
            Main.main(arguments);
        } else {
            System.exit(new CommandLine(new ImageMain()).execute(arguments));
        }
    }
}
