package dev.tepui.cli.view;

import dev.tepui.cli.view.PoolView.Member;
import dev.tepui.cli.view.PoolView.MigrationRow;
import dev.tepui.cli.view.PoolView.Problem;
import dev.tepui.cli.view.PoolView.Summary;
import dev.tepui.cli.view.PoolView.TableRow;
import dev.tepui.crd.v1alpha1.MigrationStatus;
import dev.tepui.crd.v1alpha1.MigrationVerification;
import java.util.List;
import java.util.stream.Collectors;

/** Formats a {@link PoolView} as text. The problems come last, where the terminal's cursor is. */
public final class PoolScreen {
    private static final int TABLES_MAX = 20;

    private PoolScreen() {}

    public static String of(PoolView view) {
        StringBuilder text = new StringBuilder(summary(view));
        if (!view.members().isEmpty()) {
            text.append('\n').append(members(view.members()));
        }
        if (!view.tables().isEmpty()) {
            text.append('\n').append(tables(view.tables()));
        }
        if (!view.migrations().isEmpty()) {
            text.append('\n').append(migration(view.migrations()));
        }
        text.append('\n');
        view.incomplete().forEach(gap -> text.append("Incomplete: ").append(gap).append('\n'));
        String none = view.incomplete().isEmpty() ? "No problems found.\n" : "No problems found in the other parts.\n";
        text.append(view.problems().isEmpty() ? none : "Problems:\n");
        for (Problem problem : view.problems()) {
            text.append("- " + problem.resource() + " (" + problem.reason() + "): " + problem.message() + "\n")
                    .append("  Runbook: " + problem.runbook() + "\n");
        }
        return text.toString();
    }

    private static String summary(PoolView view) {
        Summary pool = view.pool();
        TextTable table = new TextTable()
                .row("Pool:", view.namespace() + "/" + view.name())
                .row("State:", pool.state());
        if (pool.activity() != null) {
            table.row("In progress:", pool.activity());
        }
        table.row("Endpoint:", pool.endpoint()).row("Pool version:", pool.poolVersion());
        if (!view.zones().isEmpty()) {
            table.row(
                    "Zones:",
                    view.zones().stream()
                            .map(zone -> zone.name() + " (" + zone.readyMembers() + "/" + zone.members() + " ready)")
                            .collect(Collectors.joining(", ")));
        }
        if (pool.replicationGroups() != null && pool.groupsWithLeader() != null) {
            table.row("Groups with leader:", pool.groupsWithLeader() + "/" + pool.replicationGroups());
        }
        if (!view.regions().isEmpty()) {
            table.row(
                    "Other regions:",
                    view.regions().stream()
                            .map(peer -> peer.region()
                                    + (Boolean.TRUE.equals(peer.reachable()) ? " (reachable)" : " (unreachable)"))
                            .collect(Collectors.joining(", ")));
        }
        if (pool.verificationPercent() != null) {
            table.row("Verification:", pool.verificationPercent() + "%");
        }
        return table.row("Last verified:", pool.verifiedAt())
                .row("RPO:", pool.rpoSeconds() == null ? null : pool.rpoSeconds() + " s")
                .row("Certificate expiry:", pool.certificateExpiry())
                .text();
    }

    private static String members(List<Member> members) {
        TextTable table = new TextTable()
                .row("MEMBER", "ZONE", "STATE", "RESTARTS", "VERSION", "LEADERS", "LAG", "DATA", "DISK", "NODE");
        for (Member member : members) {
            table.row(
                    member.name(),
                    member.zone(),
                    member.state(),
                    member.restarts(),
                    member.version(),
                    member.leaders(),
                    member.lagEntries(),
                    TextTable.bytes(member.dataBytes()),
                    member.diskUsedBytes() == null
                            ? null
                            : Math.round(100.0 * member.diskUsedBytes() / member.diskTotalBytes()) + "% of "
                                    + TextTable.bytes(member.diskTotalBytes()),
                    member.node());
        }
        return table.text();
    }

    private static String tables(List<TableRow> tables) {
        TextTable table = new TextTable()
                .row("TABLE", "STATE", "ITEMS", "SIZE", "INDEXES", "CHANGES", "ARCHIVE", "RECOVERY WINDOW");
        tables.stream()
                .limit(TABLES_MAX)
                .forEach(row -> table.row(
                        row.name(),
                        row.state(),
                        row.itemCount(),
                        TextTable.bytes(row.sizeBytes()),
                        TextTable.bytes(row.indexBytes()),
                        TextTable.bytes(row.retainedBytes()),
                        TextTable.bytes(row.archiveBytes()),
                        row.earliestRestorableDateTime() == null
                                ? null
                                : row.earliestRestorableDateTime() + " to " + row.latestRestorableDateTime()));
        int omitted = tables.size() - TABLES_MAX;
        return table.text() + (omitted > 0 ? "(" + omitted + " more; --output json lists all tables)\n" : "");
    }

    /** Formats the live migrations of a pool as text. */
    private static String migration(List<MigrationRow> migrations) {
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
