package dev.tepui.storage.api.policy;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.policy.PolicyText;
import dev.tepui.storage.model.table.ResourcePolicies;
import java.util.concurrent.CompletionStage;

/** GetResourcePolicy: returns the policy of a table or stream in its canonical text. */
record GetResourcePolicy(PolicyLookup lookup) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return lookup.find(call).thenApply(found -> {
            if (found.policy() == null) {
                throw found.notFound();
            }
            return out -> out.beginObject()
                    .member("Policy", PolicyText.canonical(found.policy()))
                    .member("RevisionId", ResourcePolicies.revision(found.policy()))
                    .endObject();
        });
    }
}
