package dev.tepui.storage.admin;

import dev.tepui.admin.Bodies;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.pool.control.catalogue.FencingTokens;
import dev.tepui.storage.pool.control.catalogue.Tables;
import io.vertx.core.MultiMap;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/**
 * Handles the fencing routes of the admin API. Fences prevent delayed calls from and to the operator from taking
 * effect.
 */
public record FenceAdmin(Tables tables, FencingTokens tokens, RandomGenerator random) {
    private static final String TOKEN_HEADER = "Tepui-Fencing-Token";

    /** Adds its routes. */
    public void register(AdminRoutes routes) {
        routes.addAccountRoute("POST /v1/fences", request -> request.body().thenCompose(body -> issue()));
        routes.addAccountRoute(
                "POST /v1/fences/check",
                request -> request.body(Bodies.FenceCheck.class).thenCompose(body -> check(request.account(), body)));
    }

    /** Issues the token for one change. */
    CompletionStage<AdminResponse> issue() {
        return tokens.next().thenApply(token -> AdminResponse.json(200, new Bodies.FencingToken(token)));
    }

    /**
     * Identifies the table that currently has a name. Responds with 409 if a later attempt has raised the body's fence.
     */
    CompletionStage<AdminResponse> check(Account account, Bodies.FenceCheck body) {
        String name = account.qualify(AdminJson.required("tableName", body.tableName()));
        Fence fence = body.fence() == null ? null : Fence.parse(body.fence());
        return tables.seenBy(Attempt.fencedBy(fence), name)
                .thenApply(table -> table == null
                        ? AdminResponse.error(404, "NotFound", "Table not found: " + name)
                        : AdminResponse.json(
                                200,
                                new Bodies.TableIdentity(
                                        table.name(), table.id(), table.status().shown(), table.resource())))
                .exceptionallyCompose(failure -> failure.getCause() instanceof Tables.SupersededException superseded
                        ? CompletableFuture.completedFuture(
                                AdminResponse.error(409, "Superseded", superseded.getMessage()))
                        : CompletableFuture.failedFuture(failure));
    }

    /**
     * Returns the attempt of a change by the operator, or null if the request has no token. The operator may send one
     * change to several members; the copies have the same token and are applied once.
     *
     * @param subject the changed object; a change with a higher token supersedes this one
     */
    public Attempt attempt(MultiMap headers, String subject) {
        String token = headers.get(TOKEN_HEADER);
        if (token == null) {
            return null;
        }
        Fence fence = Fence.of(subject, Long.parseLong(token));
        UUID change = UUID.nameUUIDFromBytes(fence.text().getBytes(StandardCharsets.UTF_8));
        return new Attempt(change, random.nextInt(Integer.MAX_VALUE), fence);
    }
}
