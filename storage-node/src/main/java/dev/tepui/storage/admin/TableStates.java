package dev.tepui.storage.admin;

import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.IndexState;
import dev.tepui.storage.background.delivery.Backlog;
import dev.tepui.storage.background.load.LoadProgress;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.policy.PolicyException;
import dev.tepui.storage.model.table.Consumers;
import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.FinalReplicationStep;
import dev.tepui.storage.pool.control.region.ReplicaErrors;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.pool.request.protection.TenantSizes;
import dev.tepui.storage.task.Batches;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds the table states of the admin API by adding data from the groups, such as statistics and backlogs, to the
 * catalogue's records. Groups that do not respond are ignored. Methods never block, and their stages never fail.
 */
public final class TableStates {
    /** Each table takes several reads of every group, which would otherwise fill the queues that clients need. */
    private static final int TABLES_AT_ONCE = 16;

    /** Well below the five seconds that the operator waits for a response. */
    private static final long LAST_CHANGES_MILLIS = 2_000;

    /** The part of a table's state that one feature reports. */
    public interface Section {
        /** Does not block, and the stage never fails. {@code now} is the pool's time, if it is known. */
        CompletionStage<?> addTo(FeatureStates states, Table table, Catalogue catalogue, OptionalLong now);
    }

    private final List<Section> sections = new ArrayList<>();
    private final String region;
    private final PoolTime poolTime;
    private final Supplier<Catalogue> catalogue;
    private final BooleanSupplier isVectorMemoryLow;
    private final Timing timer;
    private final Groups groups;
    private final TenantSizes sizes;

    /**
     * @param catalogue the catalogue as known to this node
     * @param isVectorMemoryLow whether any member is low on vector memory, which pauses new vector indexes
     */
    public TableStates(
            Groups groups,
            String region,
            PoolTime poolTime,
            Supplier<Catalogue> catalogue,
            BooleanSupplier isVectorMemoryLow,
            Timing timer) {
        this.region = region;
        this.poolTime = poolTime;
        this.catalogue = catalogue;
        this.isVectorMemoryLow = isVectorMemoryLow;
        this.timer = timer;
        this.groups = groups;
        this.sizes = new TenantSizes(catalogue, groups, () -> poolTime.timestampMillis());
    }

    /** Appends a section, before the admin port opens. */
    public void add(Section section) {
        sections.add(section);
    }

    /** The states in the order of the tables. */
    CompletionStage<List<TableState>> of(Collection<Table> tables) {
        List<Table> listed = List.copyOf(tables);
        List<TableState> states = new ArrayList<>();
        CompletionStage<?> done = CompletableFuture.completedFuture(null);
        for (List<Table> some : Batches.of(listed, TABLES_AT_ONCE)) {
            done = done.thenCompose(before -> all(some, table -> of(table, null)))
                    .thenAccept(states::addAll);
        }
        return done.thenApply(complete -> states);
    }

    /** Runs a deletion, unless another region lacks writes of the table and {@code discardsWrites} is false. */
    CompletionStage<Reply> deleteIfReplicated(
            Table table, boolean discardsWrites, Supplier<CompletionStage<Reply>> deletion) {
        if (table == null || discardsWrites) {
            return deletion.get();
        }
        // While the time is unknown, every write that waits counts.
        LongSupplier now = () -> poolTime.millis().orElse(Long.MAX_VALUE - 1);
        return new FinalReplicationStep(groups, region -> true, now, timer, LAST_CHANGES_MILLIS)
                .laggingRegion(table)
                .thenCompose(region -> region == null
                        ? deletion.get()
                        : CompletableFuture.completedFuture(new Reply.Rejected(
                                Reply.Rejected.Kind.RESOURCE_IN_USE,
                                ReplicaErrors.unreplicatedChanges(table.name(), region, region))));
    }

    /** {@code rejectionOrNull} is the reason why the declared policies were rejected. */
    CompletionStage<TableState> of(Table table, String rejectionOrNull) {
        String arn = ResourceArns.ofTable(region, table.name());
        Catalogue known = catalogue.get();
        OptionalLong now = poolTime.millis();
        TableStream stream = table.streams().latest();
        boolean isDeleting = table.status() == Table.Status.DELETING;
        Consumers consumers = isDeleting ? Consumers.NONE : table.consumers();

        CompletableFuture<ReadReply.StatisticsAre> statistics = isDeleting
                ? CompletableFuture.completedFuture(ReadReply.StatisticsAre.NONE)
                : statistics(table.number()).toCompletableFuture();
        CompletableFuture<List<IndexState>> global = indexes(table, consumers, GlobalIndex.class);
        CompletableFuture<List<IndexState>> vector = indexes(table, consumers, VectorIndex.class);
        CompletableFuture<TableExpiry> expiry =
                TableExpiry.of(groups, table, now).toCompletableFuture();
        FeatureStates features = new FeatureStates();
        CompletableFuture<?> reported =
                Stages.all(sections.stream().map(section -> section.addTo(features, table, known, now)));

        CompletableFuture<TableState.Tenant> tenant =
                tenant(table.account(), known).toCompletableFuture();
        return CompletableFuture.allOf(statistics, global, vector, expiry, reported, tenant)
                .thenApply(done -> new TableState(
                        table.name(),
                        table.id(),
                        table.status().shown(),
                        table.resource(),
                        AdminJson.definition(table),
                        arn,
                        table.createdAtMillis() / 1e3,
                        statistics.resultNow().itemCount(),
                        statistics.resultNow().sizeBytes(),
                        stream == null ? null : stream.arn(arn),
                        stream == null ? null : stream.label(),
                        global.resultNow(),
                        vector.resultNow(),
                        expiry.resultNow().describe(table.timeToLive()),
                        features.sinks,
                        features.autoscaling,
                        features.scaledUnits,
                        features.continuousBackups,
                        features.restore,
                        features.restoreInPlace,
                        PolicyStatus.of(table, rejectionOrNull),
                        features.migration,
                        tenant.resultNow(),
                        features.replicas));
    }

    private CompletionStage<TableState.Tenant> tenant(Account account, Catalogue known) {
        return account.isTenant()
                ? sizes.recent(account)
                        .thenApply(size -> new TableState.Tenant(
                                TenantAdmin.describe(known.tenants().limitsOf(account)),
                                known.tablesOf(account).size(),
                                size.bytes()))
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<List<IndexState>> indexes(
            Table table, Consumers consumers, Class<? extends IndexDefinition> kind) {
        return all(
                consumers.indexes().all().stream()
                        .filter(index -> kind.isInstance(index.definition()))
                        .toList(),
                index -> indexState(table, index));
    }

    /** Returns 0 while the pool's time is unknown. */
    private long ageSeconds(Backlog backlog) {
        return backlog.ageSeconds(poolTime.millis().orElse(0));
    }

    private CompletionStage<IndexState> indexState(Table table, TableIndex index) {
        CompletableFuture<ReadReply.StatisticsAre> counts =
                statistics(index.number()).toCompletableFuture();
        CompletableFuture<ReadReply.StatisticsAre> source =
                index.isLoading() ? statistics(table.number()).toCompletableFuture() : counts;
        CompletableFuture<LoadProgress> progress =
                LoadProgress.ofIndex(groups, table, index).toCompletableFuture();
        // The changes wait for the sorted runs by design.
        CompletableFuture<Backlog> backlog = index.isLoading()
                ? CompletableFuture.completedFuture(Backlog.NONE)
                : Backlog.of(groups, table.number(), ConsumerPropagationStep.captureOf(index))
                        .toCompletableFuture();
        return CompletableFuture.allOf(counts, source, progress, backlog).thenApply(done -> {
            LoadProgress backfill = progress.resultNow();
            return new IndexState(
                    index.name(),
                    dynamoDbStatus(index.status()),
                    index.isBackfilling(),
                    index.isBackfilling() ? backfill.percent() : null,
                    waitsForMemory(index),
                    ageSeconds(backlog.resultNow()),
                    counts.resultNow().itemCount(),
                    counts.resultNow().sizeBytes(),
                    ResourceArns.ofTable(region, table.name()) + "/index/" + index.name(),
                    backfill.estimate(
                            Math.round(backfill.share() * source.resultNow().itemCount()),
                            poolTime.millis().orElse(0)));
        });
    }

    private static String dynamoDbStatus(TableIndex.Status status) {
        return switch (status) {
            case CREATING, LOADING, BACKFILLING -> "CREATING";
            case ACTIVE -> "ACTIVE";
            case DELETING, DROPPING -> "DELETING";
        };
    }

    private boolean waitsForMemory(TableIndex index) {
        return index.definition() instanceof VectorIndex
                && index.status() == TableIndex.Status.BACKFILLING
                && isVectorMemoryLow.getAsBoolean();
    }

    private CompletionStage<ReadReply.StatisticsAre> statistics(int number) {
        return statistics(groups, number);
    }

    /** Sums over the groups that respond; {@code number} is that of a table or an index. */
    public static CompletionStage<ReadReply.StatisticsAre> statistics(Groups groups, int number) {
        CompletionStage<ReadReply.StatisticsAre> sum = CompletableFuture.completedFuture(ReadReply.StatisticsAre.NONE);
        for (int group = 0; group < groups.count(); group++) {
            CompletionStage<ReadReply.StatisticsAre> part = groups.read(group, new Read.GetStatistics(number), false)
                    .handle((reply, failure) -> reply instanceof ReadReply.StatisticsAre statistics
                            ? statistics
                            : ReadReply.StatisticsAre.NONE);
            sum = sum.thenCombine(part, ReadReply.StatisticsAre::plus);
        }
        return sum.thenApply(ReadReply.StatisticsAre::clampedToZero);
    }

    /** Asks all questions at once, and returns the responses in their order. */
    public static <T, R> CompletableFuture<List<R>> all(Collection<T> of, Function<T, CompletionStage<R>> question) {
        CompletableFuture<List<R>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (T one : of) {
            all = all.thenCombine(question.apply(one), (responses, response) -> {
                responses.add(response);
                return responses;
            });
        }
        return all;
    }

    /** Builds the status of a table's resource-based policies for the admin API. */
    private static final class PolicyStatus {
        private PolicyStatus() {}

        /** Returns null if there is nothing to report. */
        static TableState.Policies of(Table table, String rejectionOrNull) {
            List<String> warnings = Stream.ofNullable(
                            table.definition().options().policies())
                    .flatMap(policies -> Stream.of(policies.table(), policies.stream()))
                    .filter(Objects::nonNull)
                    .flatMap(policy -> warnings(policy, table.name()).stream())
                    .distinct()
                    .toList();
            return rejectionOrNull == null && warnings.isEmpty()
                    ? null
                    : new TableState.Policies(rejectionOrNull, warnings);
        }

        /** Earlier releases created a table even if its policy was invalid. */
        private static List<String> warnings(String policy, String table) {
            try {
                return Policy.ofResource(policy).warnings(table);
            } catch (PolicyException unknown) {
                return List.of(
                        "The policy denies all requests, because it cannot be evaluated: " + unknown.getMessage());
            }
        }
    }
}
