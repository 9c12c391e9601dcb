package dev.tepui.cli.migration;

import dev.tepui.cli.migration.Check.Result;
import dev.tepui.crd.v1alpha1.StoragePool;

/** Checks that the target pool has the object store that a table with point-in-time recovery (PITR) needs; pure. */
public final class PitrCheck {
    private static final String SUBJECT = "PITR";

    private PitrCheck() {}

    /** @param poolOrNull null if the pool does not exist */
    public static Check of(String name, StoragePool poolOrNull) {
        if (poolOrNull == null) {
            return ofUnreadablePool(name, "It does not exist yet. For a shared pool, specify --pool NAMESPACE/NAME.");
        }
        if (poolOrNull.getSpec() == null || poolOrNull.getSpec().objectStore == null) {
            return warning("The pool " + name + " has no object store, which spec.continuousBackups needs. Set its"
                    + " spec.objectStore.");
        }
        return new Check(Result.OK, SUBJECT, "The pool " + name + " has an object store.");
    }

    /** The result if the pool cannot be read. The other checks need no cluster. */
    public static Check ofUnreadablePool(String name, String reason) {
        return warning("Cannot check that the pool " + name + " has an object store, which spec.continuousBackups"
                + " needs: " + reason);
    }

    private static Check warning(String detail) {
        return new Check(Result.WARNING, SUBJECT, detail);
    }
}
