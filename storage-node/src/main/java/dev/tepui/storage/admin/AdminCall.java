package dev.tepui.storage.admin;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A request to the admin API.
 *
 * @param parameters returns the value of a query parameter, or null if it is absent
 * @param body reads the whole body
 */
public record AdminCall(
        String method,
        String path,
        MultiMap headers,
        UnaryOperator<String> parameters,
        Supplier<CompletionStage<Buffer>> body) {}
