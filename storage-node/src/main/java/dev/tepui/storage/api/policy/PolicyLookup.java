package dev.tepui.storage.api.policy;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.policy.PolicyText;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.TableArn;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the table or stream that a ResourceArn refers to, with its policy. Thread-safe. */
record PolicyLookup(Tables tables) {
    private static final Pattern STREAM = Pattern.compile("(arn:.*:table/[^/]+)/stream/([^/]+)");

    /** The ExpectedRevisionId that requires that there is no policy. */
    private static final String NO_POLICY = "NO_POLICY";

    /**
     * The resource and its policy.
     *
     * @param policy null if there is none
     */
    record Found(String arn, Table table, boolean isStream, String policy) {
        /** Whether there is a policy, and it has the same canonical text as the given one. */
        boolean isEquivalentTo(String other) {
            return policy != null && PolicyText.canonical(policy).equals(PolicyText.canonical(other));
        }

        ApiError notFound() {
            return ApiError.of(
                    ApiError.Type.POLICY_NOT_FOUND,
                    "Resource-based policy not found for the provided ResourceArn: " + arn);
        }

        /**
         * The change to a new policy, conditional on the current one if a revision is expected.
         *
         * @param wanted the new policy; null to remove it
         * @param revision the request's ExpectedRevisionId, or null
         * @throws ApiError if the current policy has another revision
         */
        PolicyChange changeTo(String wanted, String revision) {
            String present = policy == null ? NO_POLICY : ResourcePolicies.revision(policy);
            if (revision != null && !revision.equals(present)) {
                throw notFound();
            }
            return new PolicyChange(isStream, wanted, revision == null ? null : policy == null ? "" : policy);
        }
    }

    /** The current state of the request's resource. A retry sees the same state as the first attempt. */
    CompletionStage<Found> find(Call call) {
        String arn = call.request().string("ResourceArn");
        Matcher stream = STREAM.matcher(arn);
        boolean isStream = stream.matches();
        String name = TableArn.isArn(arn)
                ? call.scope().accountIn(arn).qualify(TableArn.nameIn(isStream ? stream.group(1) : arn))
                : null;
        if (name == null) {
            throw ApiError.validation("Invalid ResourceArn: a policy belongs to a table or a stream, not to " + arn);
        }
        return tables.seenBy(call.attempt("look"), name).thenApply(table -> {
            if (table == null || isStream && !isOn(table, stream.group(2))) {
                throw ApiError.resourceNotFound("Requested resource not found: " + arn);
            }
            call.table(name);
            return new Found(arn, table, isStream, PolicyChange.present(table.definition(), isStream));
        });
    }

    private static boolean isOn(Table table, String label) {
        TableStream latest = table.streams().latest();
        return table.definition().streamViewType() != null
                && latest != null
                && latest.label().equals(label);
    }
}
