package dev.tepui.storage.admin;

import dev.tepui.admin.AdminCodec;
import dev.tepui.storage.model.identity.Account;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.regex.MatchResult;

/** A request to the admin port that has matched a route. */
public record AdminRequest(AdminCall call, MatchResult match, Account account) {
    String path() {
        return call.path();
    }

    public MultiMap headers() {
        return call.headers();
    }

    /** The URL-decoded text that the capturing group of the route's pattern has matched. */
    public String pathParameter() {
        return URLDecoder.decode(match.group(1), StandardCharsets.UTF_8);
    }

    /** The stored name of the table in the {@link #pathParameter}. */
    public String table() {
        return account.qualify(pathParameter());
    }

    /** The value of a query parameter, or null if it is absent. */
    public String queryParameter(String name) {
        return call.parameters().apply(name);
    }

    /** Reads the whole body, and fails if it is too long or too slow. Call it once, before the handler returns. */
    CompletionStage<Buffer> body() {
        return call.body().get();
    }

    /** The parsed body. Fails with an {@link IllegalArgumentException} if it does not match the type. */
    public <T> CompletionStage<T> body(Class<T> type) {
        return body().thenApply(json -> AdminCodec.readRequest(json.getBytes(), type));
    }
}
