package dev.tepui.storage.api.operation;

import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.partiql.PartiQlFeature;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;

/** Creates the operations of the core together with those of PartiQL. */
public final class TestOperations {
    private TestOperations() {}

    public static Operations of(ApiModel model, Operations.Environment environment) {
        Operations operations = new Operations(model, environment);
        PartiQlFeature.register(operations);
        return operations;
    }

    /** A request of the member itself. */
    public static Call call(Operations.Entry entry, byte[] json) {
        Call call = new Call(
                Caller.ITSELF,
                RequestReader.read(entry.shape(), json),
                json,
                ReadMemoryAllowance.UNLIMITED,
                TableUsageObserver.NONE);
        call.setOperation(entry.operation());
        return call;
    }
}
