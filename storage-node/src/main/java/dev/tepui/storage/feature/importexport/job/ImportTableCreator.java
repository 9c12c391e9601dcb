package dev.tepui.storage.feature.importexport.job;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.FencingTokens;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.placement.Groups;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.random.RandomGenerator;

/**
 * Creates the target table of an import.
 *
 * @param provisioning creates tables
 * @param region the region in ARNs
 */
record ImportTableCreator(
        Tables tables, Groups groups, Provisioning provisioning, String region, RandomGenerator random) {
    String importArn(Job job, String table) {
        return ResourceArns.ofTable(region, table) + "/import/" + job.id();
    }

    /** Creates the table and returns its number once the job has recorded it. Idempotent. */
    int create(Job job, TableDefinition definition) throws InterruptedException {
        int known = number(job);
        if (known != 0) {
            return known;
        }
        RestoreSource source = new RestoreSource(null, null, importArn(job, definition.name()), 0);
        try {
            fence(job)
                    .thenCompose(fence -> restore(job, definition, source, fence))
                    .toCompletableFuture()
                    .get();
        } catch (ExecutionException failure) {
            if (number(job) == 0) {
                throw failed(failure.getCause());
            }
        }
        int made = number(job);
        if (made == 0) {
            throw new Groups.UnavailableException("the table " + definition.name() + " has not been created yet");
        }
        return made;
    }

    /** Keeps a former leader that was paused from creating the table again. */
    private CompletionStage<Fence> fence(Job job) {
        return new FencingTokens(tables, groups).next().thenApply(token -> Fence.of("import/" + job.id(), token));
    }

    /** Issuing the token has brought this member's catalogue up to date, so a finished job is seen here. */
    private CompletionStage<Table> restore(Job job, TableDefinition definition, RestoreSource source, Fence fence) {
        Job now = tables.current().jobs().get(job.id());
        if (now == null || now.status() != Job.Status.RUNNING || now.work().table() != 0) {
            return CompletableFuture.completedFuture(null);
        }
        // A different number marks the attempt as a retry of the same request.
        int number = random.nextInt(Integer.MAX_VALUE);
        UUID request = UUID.nameUUIDFromBytes(job.id().getBytes(StandardCharsets.UTF_8));
        return provisioning.restore(definition, source, new Attempt(request, number, fence));
    }

    private int number(Job job) {
        Job now = tables.current().jobs().get(job.id());
        return now == null ? 0 : now.work().table();
    }

    private static RuntimeException failed(Throwable cause) {
        if (cause instanceof Provisioning.RejectedException rejected) {
            boolean exists = rejected.kind() == Reply.Rejected.Kind.RESOURCE_IN_USE;
            return new JobFailedException(
                    exists ? "TableAlreadyExists" : "ValidationException", rejected.getMessage(), rejected);
        }
        return cause instanceof RuntimeException failure ? failure : new IllegalStateException(cause);
    }
}
