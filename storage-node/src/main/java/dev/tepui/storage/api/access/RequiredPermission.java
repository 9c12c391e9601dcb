package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.model.identity.Principal;
import java.util.Set;

/**
 * An action on a resource that a request needs permission for. A request can require several.
 *
 * @param action the IAM action with its service prefix
 * @param resource an ARN, or {@code *}
 * @param table the stored name of the table, which need not exist; null for all tables
 * @param right the permission that a role must grant; null if every authenticated caller is allowed
 * @param plan the compiled plan; null before the operation has compiled it, and for operations that have none
 */
public record RequiredPermission(String action, String resource, String table, Permission right, ItemPlan plan) {
    private static final Set<String> READS = Set.of("read", "get", "list");

    /** A required permission without a plan. */
    RequiredPermission(String action, String resource, String table, Permission right) {
        this(action, resource, table, right, null);
    }

    /** Whether the action changes nothing. An export needs only the permission to read, but writes files. */
    boolean onlyReads() {
        return right == null
                ? action.startsWith("dynamodb:Describe")
                : READS.contains(right.verb()) && !action.equals("dynamodb:ExportTableToPointInTime");
    }

    /** Whether the table is in another account than the caller. */
    boolean isForeignTo(Principal caller) {
        return table != null && !caller.account().owns(table);
    }
}
