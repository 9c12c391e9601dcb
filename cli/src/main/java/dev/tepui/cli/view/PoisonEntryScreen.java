package dev.tepui.cli.view;

import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.v1alpha1.PoolPoisonEntry;
import dev.tepui.crd.v1alpha1.StoragePool;
import java.util.List;
import java.util.Optional;

/** Explains a pool's poison entries, and what their rejection does, as docs/failures.md does. */
public final class PoisonEntryScreen {
    /** What the administrator must do after a rejection. */
    public static final String AFTERWARDS = """
            The confirmed entries no longer stop any group. Check the pool with: kubectl tepui status
            The same request can stop a group again, so keep the application from sending it.
            """;

    private static final String CHOICES = """

            A fixed release or more memory may let a member apply an entry. The other members are then rebuilt from
            it, and nothing is rejected.

            A rejection cannot be undone. It discards the entry and its retries on all replicas. None of them was
            acknowledged, and nothing else is lost.

            Token of this rejection: %s
            """;

    private PoisonEntryScreen() {}

    public static String of(StoragePool pool, String server) {
        TextTable table = new TextTable().row("GROUP", "ENTRY", "OPERATION", "TABLES", "STOPPED ON", "STATE");
        for (PoolPoisonEntry entry : entries(pool)) {
            table.row(
                    entry.group() == -1 ? "catalogue" : entry.group(),
                    entry.index().toString(),
                    entry.operation(),
                    entry.tables().isEmpty() ? null : String.join(",", entry.tables()),
                    String.join(",", entry.members()),
                    state(entry));
        }
        List<String> tokens = rejectableTokens(pool);
        return "The pool " + pool.getMetadata().getNamespace() + "/" + Names.of(pool) + " at " + server
                + " has log entries that fail to apply.\n\n" + table.text()
                + (tokens.isEmpty() ? "" : CHOICES.formatted(String.join(",", tokens)));
    }

    public static List<PoolPoisonEntry> entries(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(status -> status.poisonEntries)
                .orElse(List.of());
    }

    public static List<String> rejectableTokens(StoragePool pool) {
        return entries(pool).stream()
                .filter(PoolPoisonEntry::canBeRejected)
                .map(PoolPoisonEntry::token)
                .toList();
    }

    private static String state(PoolPoisonEntry entry) {
        if (entry.canBeRejected()) {
            return "The entry can be rejected.";
        }
        return entry.obstacle() == null
                ? "The replicas are being rebuilt from " + entry.rebuildingFrom() + "."
                : entry.obstacle();
    }
}
