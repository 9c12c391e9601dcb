package dev.tepui.storage.pool.control.provisioning;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.json.JsonText;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Sends access reviews and token reviews to Kubernetes through the operator, because pool members have no Kubernetes
 * permissions.
 */
public final class OperatorReviews implements AccessReviews, TokenReviews {
    private final OperatorConnection operator;
    private final long callMillis;
    private final Supplier<Tenants> tenants;

    public OperatorReviews(OperatorConnection operator, long callMillis, Supplier<Tenants> tenants) {
        this.tenants = tenants;
        this.operator = operator;
        this.callMillis = callMillis;
    }

    @Override
    public CompletionStage<List<Boolean>> ask(String user, List<Grant> grants) {
        Account account = grants.getFirst().account();
        Tenants known = tenants.get();
        if (!known.isActive(account)) {
            return AccessReviews.NONE.ask(user, grants);
        }
        JsonText body = new JsonText()
                .beginObject()
                .member("user", user)
                .name("questions")
                .beginArray();
        for (Grant grant : grants) {
            body.beginObject()
                    .member("verb", grant.right().verb())
                    .member("resource", grant.right().resource())
                    .member("subresource", grant.right().subresource())
                    .member("table", grant.localTable())
                    .endObject();
        }
        return post(
                        "/rights",
                        OperatorConnection.headers(account, known),
                        body.endArray().endObject())
                .thenApply(response -> parseResults(response, grants.size()));
    }

    @Override
    public CompletionStage<Boolean> isValid(String token) {
        return post(
                        "/tokenreviews",
                        MultiMap.caseInsensitiveMultiMap(),
                        new JsonText().beginObject().member("token", token).endObject())
                .thenApply(response -> parseResults(response, 1).getFirst());
    }

    private CompletionStage<Buffer> post(String path, MultiMap headers, JsonText body) {
        Buffer bytes = Buffer.buffer(body.toBytes());
        return operator.call(HttpMethod.POST, path, headers, bytes, callMillis).thenApply(response -> {
            if (response.status() != 200) {
                throw new Groups.UnavailableException("the operator returned HTTP " + response.status());
            }
            return response.body();
        });
    }

    private static List<Boolean> parseResults(Buffer body, int count) {
        try {
            JsonArray responses = body.toJsonObject().getJsonArray("answers");
            if (responses != null && responses.size() == count) {
                return responses.stream().map(Boolean.TRUE::equals).toList();
            }
        } catch (DecodeException | ClassCastException somethingElse) {
            throw new Groups.UnavailableException(
                    "the operator returned a malformed response: " + FailureText.of(somethingElse));
        }
        throw new Groups.UnavailableException("the operator returned an incomplete response");
    }
}
