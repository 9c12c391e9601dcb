package dev.tepui.cli.migration;

import dev.tepui.cli.view.TextTable;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Estimates the duration and the cost of a migration's copy and first verification; pure. */
public final class MigrationEstimate {
    /** A strongly consistent Scan consumes one unit per 4 KiB of the items' total size. */
    private static final int UNIT_BYTES = 4096;

    /** The copy and the verification each scan the table once. */
    private static final int PASSES = 2;

    /** AWS's list prices in us-east-1, in US dollars: on-demand reads, and data transfer to the internet. */
    private static final double MILLION_READS_USD = 0.125;

    private static final double TRANSFER_GIB_USD = 0.09;

    private MigrationEstimate() {}

    /** @param unitsPerSecond the rate limit of the Scans */
    public static String of(TableDescription table, long unitsPerSecond) {
        long bytes = Objects.requireNonNullElse(table.tableSizeBytes(), 0L);
        long units = Math.ceilDiv(bytes, UNIT_BYTES);
        String pass = "at least " + duration(Duration.ofSeconds(Math.ceilDiv(units, unitsPerSecond)));
        String readCost = MigrationManifest.isProvisioned(table)
                ? "none beyond the provisioned capacity"
                : dollars(PASSES * MILLION_READS_USD * units / 1e6);
        String figures = new TextTable()
                .row(
                        "  Source:",
                        count(Objects.requireNonNullElse(table.itemCount(), 0L)) + " items, " + TextTable.bytes(bytes))
                .row("  Copy:", pass + " at " + count(unitsPerSecond) + " read units per second")
                .row("  Verification:", pass)
                .row("  Read units:", count(PASSES * units))
                .row("  Read cost:", readCost)
                .row("  Data transfer:", "at least " + dollars(PASSES * TRANSFER_GIB_USD * bytes / (1L << 30)))
                .text();
        return "Estimate:\n" + figures + String.format(Locale.ROOT, """
                Assumptions:
                  The size is from DescribeTable, which DynamoDB updates about every six hours.
                  The copy and one verification each scan the table at the full rate, with one unit per 4 KiB.
                  Prices are AWS's in us-east-1: $%.3f per million read units, and $%.2f per GiB to the internet.
                  Stream reads, further verifications and reverse replication are not included.
                """, MILLION_READS_USD, TRANSFER_GIB_USD);
    }

    private static String duration(Duration time) {
        if (time.toHours() > 0) {
            return time.toHours() + " h " + time.toMinutesPart() + " min";
        }
        return time.toMinutes() > 0 ? time.toMinutes() + " min" : Math.max(1, time.toSeconds()) + " s";
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String dollars(double amount) {
        return String.format(Locale.ROOT, "$%,.2f", amount);
    }
}
