package dev.tepui.storage.api.access;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.provisioning.AccessReviews;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Checks whether a role or a table's policy gives a ServiceAccount access to items, either in one table or in any
 * table.
 */
record ItemAccessCheck(GrantCache rights, ServiceAccount who, ItemAccessKind use) {
    /**
     * Completes if the ServiceAccount may access the table's items, and otherwise fails with the denial.
     * {@code tableOrNull} is null if the table does not exist.
     */
    CompletionStage<Void> permit(String name, Table tableOrNull) {
        if (tableOrNull != null && isNamed(tableOrNull)) {
            return CompletableFuture.completedFuture(null);
        }
        // Only a caller with the permission on all tables learns that the name is invalid.
        boolean isValid = TableName.isValid(Account.localName(name));
        return permit(
                use.rights().stream()
                        .map(right -> isValid ? new Grant(right, name) : Grant.onAll(right, who.account()))
                        .toList(),
                "table " + name);
    }

    /** Completes if the ServiceAccount may access the items of any of the given tables. */
    CompletionStage<Void> permit(Collection<Table> tables) {
        if (tables.stream().anyMatch(this::isNamed)) {
            return CompletableFuture.completedFuture(null);
        }
        List<Grant> grants = new ArrayList<>();
        for (Permission right : use.rights()) {
            grants.add(Grant.onAll(right, who.account()));
            tables.forEach(table -> grants.add(new Grant(right, table.name())));
        }
        return permit(grants, "any table");
    }

    private boolean isNamed(Table table) {
        String policy = PolicyChange.present(table.definition(), false);
        return policy != null && PolicyCache.OF_RESOURCES.get(policy).canAllow(who, use.actions());
    }

    private CompletionStage<Void> permit(List<Grant> oneOf, String resource) {
        List<Grant> unknown = new ArrayList<>();
        for (Grant grant : oneOf) {
            Boolean allowed = rights.cachedDecision(who, grant);
            if (Boolean.TRUE.equals(allowed)) {
                return CompletableFuture.completedFuture(null);
            }
            if (allowed == null) {
                unknown.add(grant);
            }
        }
        return askForOne(unknown).thenAccept(allowed -> {
            if (!allowed) {
                throw ApiError.accessDenied(
                        who.arn(), use.text(), resource, "because no identity-based policy allows it");
            }
        });
    }

    /** Asks in batches, because a pool may have many tables and the first batch may be enough. */
    private CompletionStage<Boolean> askForOne(List<Grant> grants) {
        if (grants.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        List<CompletableFuture<Boolean>> responses = grants.stream()
                .limit(AccessReviews.GRANTS_MAX)
                .map(grant -> rights.ask(who, grant).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenCompose(all -> responses.stream().anyMatch(CompletableFuture::join)
                        ? CompletableFuture.completedFuture(true)
                        : askForOne(grants.subList(responses.size(), grants.size())));
    }
}
