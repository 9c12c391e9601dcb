package dev.tepui.storage.api.policy;

import dev.tepui.storage.api.access.RequestPolicies;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.PolicyJson;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** PutResourcePolicy: attaches a policy to a table or stream, through the operator where there is one. */
record PutResourcePolicy(PolicyLookup lookup, Provisioning provisioning, PoolTime poolTime) implements Operation {
    private static final Logger LOG = LoggerFactory.getLogger(PutResourcePolicy.class);

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String requested = call.request().string("Policy");
        Policy policy = PolicyJson.read(requested, provisioning.enforcesPolicies());
        return lookup.find(call).thenCompose(found -> {
            // The revision is derived from the stored text, so an equivalent policy must not replace it.
            String text = found.isEquivalentTo(requested) ? found.policy() : requested;
            PolicyChange change = found.changeTo(text, call.request().string("ExpectedRevisionId"));
            boolean staysInside = call.request().isTrue("ConfirmRemoveSelfResourceAccess")
                    || !provisioning.enforcesPolicies()
                    || !RequestPolicies.locksOut(policy, call, found.table(), found.arn(), poolTime.timestampMillis());
            if (!staysInside) {
                throw ApiError.validation("The policy would prevent you from changing it again. To apply"
                        + " it anyway, set ConfirmRemoveSelfResourceAccess to true");
            }
            policy.warnings(found.table().name())
                    .forEach(warning -> LOG.warn(
                            "a resource-based policy may not work as intended arn={} reason={}", found.arn(), warning));
            return provisioning
                    .update(found.table(), TableChange.of(change), call.attempt("change"))
                    .thenApply(changed -> out -> out.beginObject()
                            .member("RevisionId", ResourcePolicies.revision(text))
                            .endObject());
        });
    }
}
