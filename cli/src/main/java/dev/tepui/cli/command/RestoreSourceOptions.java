package dev.tepui.cli.command;

import dev.tepui.cli.manifest.Times;
import java.time.Instant;
import picocli.CommandLine.Option;

/** The flags that select what a restore or a clone copies. Without them, that is the latest recovery point. */
final class RestoreSourceOptions {
    static final String CONFLICT = "Specify only one of --time and --backup";

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "The recovery point, such as '10 minutes ago' or 2026-12-23T14:05:00Z.")
    private String time;

    @Option(names = "--backup", paramLabel = "BACKUP", description = "The name of a Backup, or the ARN of a backup.")
    private String backup;

    boolean isUnambiguous() {
        return time == null || backup == null;
    }

    boolean isSpecified() {
        return time != null || backup != null;
    }

    /** Null without {@code --backup}. */
    String backup() {
        return backup;
    }

    /** Null without {@code --time}. */
    Instant recoveryPoint(Instant now) {
        return time == null ? null : Times.recoveryPoint(time, now);
    }
}
