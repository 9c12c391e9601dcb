package dev.tepui.cli.command;

import picocli.CommandLine.Command;

/** Groups the commands that delete kept data. The parser rejects it without a subcommand. */
@Command(
        name = "purge",
        description = "Deletes kept data now, so that its deletion can no longer be undone.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {PurgeKeptCommand.OfTable.class, PurgeKeptCommand.OfBackup.class, PurgeVolumesCommand.class})
final class PurgeCommand {}
