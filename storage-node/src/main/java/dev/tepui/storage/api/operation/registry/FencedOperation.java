package dev.tepui.storage.api.operation.registry;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.pool.control.catalogue.Tables;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * A control-plane operation that first fences the earlier attempts of its request. They then have no effect, even if
 * this attempt is rejected or has nothing to change.
 */
record FencedOperation(Operation operation, Tables tables) implements Operation {
    /** By verb, so that new operations are covered. Writes of items are deduplicated by their groups instead. */
    private static final Pattern CONTROL_PLANE_CHANGE = Pattern.compile(
            "(?:.*\\W)?(?:Cancel|Create|Delete|Deregister|Disable|Enable|Export|Import|Put|Register|Restore"
                    + "|Start|Tag|Undo|Untag|Update)(?!Item$)\\w+");

    /** Whether the operation of that name changes the control plane. */
    static boolean isNeededFor(String name) {
        return CONTROL_PLANE_CHANGE.matcher(name).matches();
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        call.enableFence();
        return call.fence() == null
                ? operation.handle(call)
                : tables.raise(call.fence()).thenCompose(raised -> operation.handle(call));
    }
}
