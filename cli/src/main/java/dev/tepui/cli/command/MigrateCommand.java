package dev.tepui.cli.command;

import picocli.CommandLine.Command;

/** Groups the commands for live migration. The parser rejects it without a subcommand. */
@Command(
        name = "migrate",
        description = "Prepares the live migration of a table from DynamoDB.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = MigratePlanCommand.class)
final class MigrateCommand {}
