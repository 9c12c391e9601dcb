package dev.tepui.cli.view;

import dev.tepui.cli.view.PoolView.MigrationRow;
import dev.tepui.crd.v1alpha1.MigrationStatus;
import dev.tepui.crd.v1alpha1.MigrationVerification;
import java.util.List;

/** Formats the live migrations of a pool as text. */
final class MigrationScreen {
    private MigrationScreen() {}

    static String of(List<MigrationRow> migrations) {
        TextTable table = new TextTable()
                .row("MIGRATION", "SOURCE", "PHASE", "COPIED", "LAG", "REVERSE LAG", "LAST VERIFICATION");
        for (MigrationRow row : migrations) {
            MigrationStatus status = row.status();
            table.row(
                    row.table(),
                    row.source(),
                    status.phase(),
                    copied(status),
                    seconds(status.lagSeconds()),
                    seconds(status.reverseLagSeconds()),
                    verification(status.lastVerification()));
        }
        return table.text();
    }

    /** The total is the source's estimate, so it is shown only during the copy. */
    private static Object copied(MigrationStatus status) {
        return MigrationStatus.COPYING.equals(status.phase())
                        && status.itemsCopied() != null
                        && status.itemsTotal() != null
                ? status.itemsCopied() + " of about " + status.itemsTotal()
                : status.itemsCopied();
    }

    private static String seconds(Long seconds) {
        return seconds == null ? null : seconds + " s";
    }

    private static String verification(MigrationVerification last) {
        return last == null
                ? null
                : last.completionTime() + ": " + last.differences() + " differences, " + last.repaired() + " repaired";
    }
}
