package dev.tepui.storage.background.region;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply.Refused.Kind;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.region.Demand;
import dev.tepui.storage.model.region.Greeting;
import dev.tepui.storage.model.region.Greeting.SharedTable;
import dev.tepui.storage.model.region.Question;
import dev.tepui.storage.model.table.ReplicaChange;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.catalogue.LastChanges;
import dev.tepui.storage.pool.catalogue.Tables;
import dev.tepui.storage.pool.provisioning.Provisioning;
import dev.tepui.storage.pool.provisioning.Provisioning.RefusedException;
import dev.tepui.storage.pool.region.RegionHost;
import dev.tepui.storage.pool.region.ReplicaErrors;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Answers other regions, on any node: tells what tables there are, and makes, changes and deletes tables as if a client
 * had asked for it here.
 */
public final class RegionAnswers implements RegionHost {
    private static final Demand.Outcome DONE = new Demand.Outcome(null, null);

    /**
     * What it works with.
     *
     * @param here this region
     * @param definitions reads what other regions say
     * @param epochMillis the time of the pool
     * @param last what other regions must have before a table is deleted
     */
    public record Parts(
            String here,
            Tables tables,
            Provisioning provisioning,
            Supplier<TableDefinitionJson> definitions,
            LongSupplier epochMillis,
            ComparisonAnswers comparisons,
            LastChanges last) {}

    private final Parts parts;

    /** Does nothing by itself. */
    public RegionAnswers(Parts parts) {
        this.parts = parts;
    }

    /** By the catalogue as it is now: a table that this node has not heard of would seem to be gone. */
    @Override
    public CompletionStage<Greeting> greeted(Greeting greeting) {
        return parts.tables()
                .latest()
                .thenApply(catalogue -> new OwnTables(parts.here(), catalogue)
                        .greeting(
                                greeting.tables().stream()
                                        .map(SharedTable::name)
                                        .collect(Collectors.toSet()),
                                parts.epochMillis().getAsLong()));
    }

    @Override
    public CompletionStage<Demand.Outcome> asked(String region, Demand demand) {
        return asked(region, demand, null).exceptionally(RegionAnswers::refusal);
    }

    private CompletionStage<Demand.Outcome> asked(String region, Demand demand, Attempt attemptOrNull) {
        return parts.tables().latest().thenCompose(catalogue -> {
            if (catalogue.poolVersion() < PoolVersion.REGIONS) {
                return refused(Kind.VALIDATION, ReplicaErrors.BEING_UPGRADED);
            }
            Table table = catalogue.get(demand.table());
            return switch (demand) {
                case Demand.Create create -> create(region, create, table, attemptOrNull);
                case Demand.Name name -> name(region, name, table, attemptOrNull);
                case Demand.Delete ignored -> delete(region, table, attemptOrNull);
                case Demand.Fenced(var fenced, var fence) -> {
                    Fence known = catalogue.poolVersion() >= PoolVersion.SAFEGUARDS ? fence : null;
                    yield parts.tables()
                            .raise(known)
                            .thenCompose(raised -> asked(region, fenced, Attempt.fencedBy(known)));
                }
            };
        });
    }

    @Override
    public CompletionStage<Question.Answer> compared(String region, Question question) {
        return parts.comparisons().answer(region, question);
    }

    /** What was answered with no is an answer; everything else fails. */
    private static Demand.Outcome refusal(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof RefusedException refused) {
            return new Demand.Outcome(refused.kind().name(), refused.getMessage());
        }
        if (cause instanceof ApiError wrong) {
            return new Demand.Outcome(Kind.VALIDATION.name(), wrong.getMessage());
        }
        throw cause instanceof RuntimeException other ? other : new CompletionException(cause);
    }

    private CompletionStage<Demand.Outcome> create(
            String region, Demand.Create create, Table present, Attempt attemptOrNull) {
        if (present != null) {
            return wasMadeFor(region, create.sourceId(), present)
                    ? CompletableFuture.completedFuture(DONE)
                    : refused(Kind.VALIDATION, ReplicaErrors.exists(create.table()));
        }
        TableDefinition definition = parts.definitions()
                .get()
                .read(create.definition().getBytes(StandardCharsets.UTF_8))
                .withReplicas(create.regions().stream()
                        .filter(other -> !other.equals(parts.here()))
                        .toList());
        JsonText request = new JsonText();
        TableDefinitionJson.write(request, definition);
        return parts.provisioning()
                .create(definition, request.toBytes(), attemptOrNull)
                .thenApply(made -> DONE);
    }

    /** Whoever asks again, since he has not heard the answer, finds a table that waits for his. */
    private static boolean wasMadeFor(String region, String sourceId, Table table) {
        TableReplica replica = table.consumers().replicas().find(region);
        return table.status() != Table.Status.DELETING
                && table.definition().replicas().contains(region)
                && (replica == null || !replica.isJoined() || replica.tableId().equals(sourceId));
    }

    private CompletionStage<Demand.Outcome> name(String region, Demand.Name name, Table table, Attempt attemptOrNull) {
        boolean isGone = table == null || table.status() == Table.Status.DELETING;
        if (isGone && !name.joins()
                || !isGone
                        && (name.region().equals(parts.here())
                                || table.definition().replicas().contains(name.region()) == name.joins())) {
            return CompletableFuture.completedFuture(DONE);
        }
        if (isGone || !table.definition().replicas().contains(region)) {
            return refused(Kind.VALIDATION, ReplicaErrors.strangers(parts.here()));
        }
        return parts.provisioning()
                .update(table, TableChange.of(new ReplicaChange(name.region(), name.joins())), attemptOrNull)
                .thenApply(changed -> DONE);
    }

    private CompletionStage<Demand.Outcome> delete(String region, Table table, Attempt attemptOrNull) {
        if (table == null || table.status() == Table.Status.DELETING) {
            return CompletableFuture.completedFuture(DONE);
        }
        if (!table.definition().replicas().contains(region)) {
            return refused(Kind.VALIDATION, ReplicaErrors.strangers(parts.here()));
        }
        if (table.definition().options().deletionProtection()) {
            return refused(Kind.VALIDATION, ReplicaErrors.isProtected(table.name(), parts.here()));
        }
        return parts.last()
                .missingIn(table)
                .thenCompose(other -> other == null
                        ? parts.provisioning().delete(table, attemptOrNull).thenApply(deleted -> DONE)
                        : refused(Kind.RESOURCE_IN_USE, ReplicaErrors.isAhead(table.name(), parts.here(), other)));
    }

    private static CompletionStage<Demand.Outcome> refused(Kind kind, String message) {
        return CompletableFuture.completedFuture(new Demand.Outcome(kind.name(), message));
    }
}
