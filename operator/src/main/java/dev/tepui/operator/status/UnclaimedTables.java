package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.admin.text.Shell;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Tenancy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the tables of a pool that have no Table resource. */
public final class UnclaimedTables {
    private static final int NAMED_MAX = 3;

    private UnclaimedTables() {}

    /** Returns the warning for the pool; empty if every table has a resource or is being deleted. */
    public static Optional<Notice> notice(Tenancy tenancy, List<TableState> tables, List<Table> resources) {
        Set<String> claimed = resources.stream()
                .filter(table -> Tenancy.of(table).equals(tenancy))
                .map(table -> table.getSpec().tableName)
                .collect(Collectors.toSet());
        List<String> names = tables.stream()
                .filter(table -> !table.isDeleting() && !claimed.contains(table.name()))
                .map(TableState::name)
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String more = names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "";
        return Optional.of(new Notice(
                true,
                "TableWithoutResource",
                "Tables have no Table resource: "
                        + names.stream().limit(NAMED_MAX).collect(Collectors.joining(", ")) + more
                        + ". To manage one again, apply its manifest: "
                        + Shell.command("kubectl apply -n", tenancy.namespace(), "-f", "MANIFEST")
                        + ". To delete it, then run: "
                        + Shell.command("kubectl delete -n", tenancy.namespace(), "-f", "MANIFEST")));
    }
}
