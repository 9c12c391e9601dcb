package dev.tepui.storage.api.policy;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** DeleteResourcePolicy: removes the policy of a table or stream. Succeeds if there is none. */
record DeleteResourcePolicy(PolicyLookup lookup, Provisioning provisioning) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String expected = call.request().string("ExpectedRevisionId");
        return lookup.find(call).thenCompose(found -> {
            if (found.policy() == null && expected != null) {
                throw found.notFound();
            }
            PolicyChange change = found.changeTo(null, expected);
            if (found.policy() == null) {
                return CompletableFuture.completedFuture(respond(null));
            }
            return provisioning
                    .update(found.table(), TableChange.of(change), call.attempt("change"))
                    .thenApply(changed -> respond(ResourcePolicies.revision(found.policy())));
        });
    }

    private static ResponseBody respond(String revisionOrNull) {
        return out -> out.beginObject().member("RevisionId", revisionOrNull).endObject();
    }
}
