package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.MigrationState;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.MigrationCopy;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Annotations;
import java.util.Objects;
import java.util.Optional;

/** Compares {@code spec.migration} with the migration in the pool. The pool decides whether a change is safe. */
final class MigrationChange {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final MigrationCopy DEFAULT_COPY = new MigrationCopy(null, null, null);

    private MigrationChange() {}

    /** Whether the pool has the migration of the spec. Null stands for no migration. */
    static boolean isNone(Table table, MigrationState present) {
        Migration wanted = table.getSpec().migration;
        if (present == null || present.removed()) {
            return wanted == null && !discardsLateChanges(table, present);
        }
        return wanted != null
                && normalize(wanted).equals(normalize(AdminCodec.convert(present.definition(), Migration.class)));
    }

    /** The member of the declaration: JSON's null to remove a migration, and empty if neither side has one. */
    static Optional<JsonNode> declaration(Table table, MigrationState present) {
        Migration wanted = table.getSpec().migration;
        if (wanted != null) {
            return Optional.of(JSON.valueToTree(normalize(wanted)));
        }
        if (discardsLateChanges(table, present)) {
            return Optional.of(JSON.createObjectNode().put(MigrationState.DISCARD_LATE_CHANGES, true));
        }
        return present == null ? Optional.empty() : Optional.of(NullNode.getInstance());
    }

    /** Only a pool that has deferred the removal is known to accept the request. */
    private static boolean discardsLateChanges(Table table, MigrationState present) {
        return present != null && present.awaitsLateChanges() && Annotations.discardsLateChanges(table);
    }

    private static Migration normalize(Migration migration) {
        return new Migration(
                migration.source(),
                DEFAULT_COPY.equals(migration.copy()) ? null : migration.copy(),
                migration.verification(),
                Boolean.TRUE.equals(migration.reverseReplication()),
                Objects.requireNonNullElse(migration.primary(), Migration.SOURCE),
                migration.quietPeriodSeconds());
    }
}
