package dev.tepui.storage.feature.clone;

import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.Bodies;
import dev.tepui.admin.text.Printable;
import dev.tepui.storage.admin.AdminRequest;
import dev.tepui.storage.admin.AdminResponse;
import dev.tepui.storage.admin.AdminRoutes;
import dev.tepui.storage.admin.AdminToken;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.backup.file.PacedStore;
import dev.tepui.storage.feature.backup.file.SharedArchive;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source's side of a clone. The operator asks for a grant once it has checked the owner's consent. With the grant's
 * token, the target's members read the archive through this pool, which alone has its credentials and keys.
 *
 * <p>Hooks: admin routes.
 */
public final class CloneFeature {
    private static final Logger LOG = LoggerFactory.getLogger(CloneFeature.class);

    /** Long enough to restore the largest tables. */
    private static final long GRANT_MILLIS = 7 * 86_400_000L;

    private static final String BYTES = "application/octet-stream";

    private final Core core;
    private final AdminToken secret;
    private final TableDefinitionJson definitions;
    private final Executor lane;

    private CloneFeature(Core core, AdminToken secret, TableDefinitionJson definitions) {
        this.core = core;
        this.secret = secret;
        this.definitions = definitions;
        lane = core.runner().lane("clone-sources", 2);
    }

    public static void register(Core core, AdminToken secret, TableDefinitionJson definitions) {
        CloneFeature clones = new CloneFeature(core, secret, definitions);
        AdminRoutes routes = core.admin().routes();
        routes.addAccountRoute(
                "POST /v1/clones",
                request -> request.body(Bodies.CloneRequest.class)
                        .thenCompose(body -> clones.grant(request.account(), body)));
        routes.addPoolRoute("GET /archives/(listing|object)", clones::serve);
    }

    private CompletionStage<AdminResponse> grant(Account account, Bodies.CloneRequest request) {
        TableDefinition target;
        try {
            target = definitions.read(AdminCodec.write(request.definition()));
        } catch (ApiError invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
        RestoreSource source = new RestoreSource(
                request.backupArn(),
                account.qualify(request.tableName()),
                null,
                request.time() == null ? 0 : 1_000 * request.time());
        return core.pool()
                .tables()
                .locate(target.withName(account.qualify(target.name())), source)
                .thenApply(reply -> {
                    if (!(reply instanceof Reply.JobIs(Job job))) {
                        return AdminResponse.of((Reply.Rejected) reply);
                    }
                    Job.Restore restore = (Job.Restore) job.work();
                    BinaryWriter encoded = new BinaryWriter(1024);
                    BackupCodec.put(encoded, job);
                    ArchiveGrant grant = new ArchiveGrant(restore.archive(), restore.atMillis(), now() + GRANT_MILLIS);
                    return AdminResponse.json(
                            200,
                            new Bodies.CloneGrant(
                                    Base64.getEncoder().encodeToString(encoded.toByteArray()),
                                    grant.token(secret.get())));
                });
    }

    private CompletionStage<AdminResponse> serve(AdminRequest request) {
        String token = Objects.requireNonNullElse(request.headers().get(RemoteArchive.TOKEN_HEADER), "");
        ArchiveGrant grant = ArchiveGrant.verify(token, secret.get(), now());
        if (grant == null || !core.backups().hasObjectStore()) {
            return CompletableFuture.completedFuture(failure(ObjectStoreException.Kind.DENIED));
        }
        ObjectStore store = new PacedStore(
                new SharedArchive(core.objectStores().ofPool(), grant.archive(), grant.atMillis()),
                core.runner().budget().pacer(Work.EXPORT));
        String name = Objects.requireNonNullElse(request.queryParameter("name"), "");
        boolean isListing = request.pathParameter().equals("listing");
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return new AdminResponse(200, BYTES, isListing ? listing(store, name) : store.read(name));
                    } catch (ObjectStoreException failure) {
                        LOG.warn(
                                "cannot read an archive for a clone name={} reason={}",
                                Printable.of(name),
                                Printable.of(failure.getMessage()));
                        return failure(
                                failure.kind() == ObjectStoreException.Kind.DENIED
                                        ? ObjectStoreException.Kind.CREDENTIALS
                                        : failure.kind());
                    }
                },
                lane);
    }

    /** One line for each object, without the prefix. */
    private static byte[] listing(ObjectStore store, String prefix) {
        List<String> names = new ArrayList<>();
        store.list(prefix, entry -> names.add(entry.name().substring(prefix.length())));
        return String.join("\n", names).getBytes(StandardCharsets.UTF_8);
    }

    /** The body is only the kind, because a message could name the pool's bucket or identity. */
    private static AdminResponse failure(ObjectStoreException.Kind kind) {
        int status = switch (kind) {
            case DENIED -> 403;
            case NO_SUCH_OBJECT -> 404;
            case DAMAGED -> 410;
            default -> 503;
        };
        return new AdminResponse(status, "text/plain", kind.name().getBytes(StandardCharsets.UTF_8));
    }

    private long now() {
        return core.pool().clock().timestampMillis();
    }
}
