package dev.tepui.storage.api.operation;

import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** One operation of the API. Thread-safe. Non-blocking. */
public interface Operation {
    /** Writes the body of a successful response. Called on any thread, and again if the output has thrown. */
    @FunctionalInterface
    interface ResponseBody {
        /** Writes one JSON object. */
        void write(JsonOutput out);
    }

    /**
     * Executes a request. To reject it, throws or fails with {@code error.ApiError}. If a group is unavailable, fails
     * as {@code Groups} does. The stage is already complete if nothing had to be awaited. Otherwise it completes on a
     * thread of the consensus engine, where dependent stages must do little work.
     */
    CompletionStage<ResponseBody> handle(Call call);

    /** Compiles the statements of a request, in their order. Use {@link Call#statements}, which does so only once. */
    default List<RequestStatement> compile(Structure request) {
        return List.of();
    }
}
