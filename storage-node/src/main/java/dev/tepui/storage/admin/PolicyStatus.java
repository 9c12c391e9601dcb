package dev.tepui.storage.admin;

import dev.tepui.admin.TableState;
import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.policy.PolicyException;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds the status of a table's resource-based policies for the admin API. */
final class PolicyStatus {
    private PolicyStatus() {}

    /** Returns null if there is nothing to report. */
    static TableState.Policies of(Table table, String rejectionOrNull, int poolVersion) {
        List<String> warnings = Stream.ofNullable(table.definition().options().policies())
                .flatMap(policies -> Stream.of(policies.table(), policies.stream()))
                .filter(Objects::nonNull)
                .flatMap(policy -> warnings(policy, table.name(), poolVersion).stream())
                .distinct()
                .toList();
        return rejectionOrNull == null && warnings.isEmpty()
                ? null
                : new TableState.Policies(rejectionOrNull, warnings);
    }

    /** Earlier releases created a table even if its policy was invalid. */
    private static List<String> warnings(String policy, String table, int poolVersion) {
        try {
            return Policy.ofResource(policy).requireSupport(poolVersion).warnings(table);
        } catch (PolicyException unknown) {
            return List.of("The policy denies all requests, because it cannot be evaluated: " + unknown.getMessage());
        }
    }
}
