package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.integrity.copy.StateCopy;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Worker;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets this member's stopped groups past their poison entries. It polls all members and follows the {@link Resolution}.
 * A confirmation only holds the members. Each of them then completes the rejection, so no coordinator has to survive.
 */
public final class PoisonEntries implements Worker {

    private static final Logger LOG = LoggerFactory.getLogger(PoisonEntries.class);
    private static final long POLL_MILLIS = 1_000;
    private static final long RETRY_MILLIS = 10_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * A stopped group.
     *
     * @param source the host from which it is being rebuilt, or null
     * @param obstacle what prevents a rejection or the rebuild, or null
     */
    public record Stop(PoisonEntry entry, List<String> tables, String source, String obstacle) {}

    private final Supplier<Placement> placement;
    private final Member self;
    private final Consensus consensus;
    private final Executor blocking;
    private final StoppedReplicas replicas;
    private final Supplier<Catalogue> catalogue;
    private final ExecutorService poller;

    private final StateCopy copy;
    private final PeriodicTask polling;

    /** The results of the last poll, by token. */
    private final Map<String, Stop> polled = new ConcurrentHashMap<>();

    private int rebuilds;

    /** @param blocking the membership's blocking thread */
    public PoisonEntries(
            Supplier<Placement> placement,
            Member self,
            Consensus consensus,
            Scheduler scheduler,
            Executor blocking,
            StoppedReplicas replicas,
            StateCopy copy,
            Supplier<Catalogue> catalogue) {
        this.placement = placement;
        this.self = self;
        this.consensus = consensus;
        this.blocking = blocking;
        this.replicas = replicas;
        this.catalogue = catalogue;
        poller = scheduler.machine().newPool("poison-entries", 1, Integer.MAX_VALUE);
        this.copy = copy;
        polling = new PeriodicTask("poison-entries", POLL_MILLIS, scheduler, this::poll)
                .withLongRuns()
                .withRetryDelay(RETRY_MILLIS);
    }

    public void registerHandlers(MessageDispatcher messages) {
        messages.register(this::respond, MessageKind.ENTRY_STATE, MessageKind.ENTRY_HOLD);
    }

    @Override
    public void start() {
        polling.start();
    }

    @Override
    public void close() {
        polling.close();
        poller.shutdownNow();
    }

    /** The groups that are stopped on this member. Does not block. */
    public List<Stop> stops() {
        return replicas.entries().values().stream()
                .map(entry -> polled.getOrDefault(
                        entry.token(), stop(entry, null, "The other members have not been polled yet.")))
                .toList();
    }

    /** Rejects an entry on all replicas. Completes with the reason if that is not possible now. Idempotent. */
    public CompletionStage<Optional<String>> reject(String token) {
        Optional<PoisonEntry> found = replicas.entries().values().stream()
                .filter(entry -> entry.token().equals(token))
                .findAny();
        if (found.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.of("No stopped group of this member has that token."));
        }
        return askAll(MessageKind.ENTRY_STATE, found.get())
                .thenCompose(before -> before instanceof Resolution.AwaitConfirmation
                        ? askAll(MessageKind.ENTRY_HOLD, found.get())
                        : CompletableFuture.completedFuture(before))
                .thenApply(resolution -> switch (resolution) {
                    case Resolution.Reject() -> Optional.empty();
                    case Resolution.Wait(var obstacle) -> Optional.of(obstacle);
                    case Resolution.Rebuild(var sources) ->
                        Optional.of(sources.getFirst().host()
                                + " has applied the entry, so the others are rebuilt instead.");
                    case Resolution.AwaitConfirmation() -> Optional.of("The entry has already been rejected.");
                });
    }

    private CompletionStage<Void> poll() {
        Collection<PoisonEntry> entries = replicas.entries().values();
        polled.values().removeIf(stop -> !entries.contains(stop.entry()));
        return Stages.all(entries.stream().map(entry -> CompletableFuture.runAsync(() -> resolve(entry), poller)));
    }

    private void resolve(PoisonEntry entry) {
        switch (askAll(MessageKind.ENTRY_STATE, entry).join()) {
            case Resolution.Reject() -> change(() -> replicas.reject(entry));
            // The sources take turns, because one may be unable to export.
            case Resolution.Rebuild(var sources) -> rebuild(entry, sources.get(rebuilds++ % sources.size()));
            case Resolution.AwaitConfirmation() -> report(stop(entry, null, null));
            case Resolution.Wait(var obstacle) -> report(stop(entry, null, obstacle));
        }
    }

    private void rebuild(PoisonEntry entry, MemberList.Member source) {
        if (replicas.stateMachine(entry.group()).isEmpty()) {
            change(() -> {
                if (!consensus.recovery().hasEntries(entry.group())) {
                    replicas.release(entry);
                }
            });
            return;
        }
        report(stop(entry, source.host(), null));
        try {
            copy.fetch(entry.group(), entry.index(), source, export -> change(() -> replicas.rebuild(entry, export)))
                    .join();
        } catch (RuntimeException e) {
            report(stop(entry, source.host(), "The copy has failed and is retried; see the member's log."));
            throw e;
        }
    }

    private void change(Runnable step) {
        CompletableFuture.runAsync(step, blocking).join();
    }

    private Stop stop(PoisonEntry entry, String source, String obstacle) {
        return new Stop(entry, entry.command().tables(catalogue.get()), source, obstacle);
    }

    private void report(Stop stop) {
        PoisonEntry entry = stop.entry();
        if (!stop.equals(polled.put(entry.token(), stop))) {
            LOG.error(
                    "a poison entry has stopped a replica group={} index={} operation={} tables={} token={}"
                            + " rebuildingFrom={} obstacle={}",
                    entry.group(),
                    entry.index(),
                    entry.command().operation(),
                    stop.tables(),
                    entry.token(),
                    stop.source(),
                    stop.obstacle());
        }
    }

    /** Asks every member of the pool, because a group that moves has replicas outside its cell. */
    private CompletableFuture<Resolution> askAll(MessageKind kind, PoisonEntry entry) {
        byte[] request = entry.put(new BinaryWriter(256).putByte(kind.code()))
                .putVarint(PoolVersion.NEWEST)
                .toByteArray();
        Map<MemberList.Member, CompletableFuture<EntryState>> asked = new LinkedHashMap<>();
        Stream.concat(placement.get().allMembers().stream(), Stream.of(self))
                .distinct()
                .forEach(member -> asked.put(member, ask(member, request)));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<MemberList.Member, EntryState> states = new LinkedHashMap<>();
                    asked.forEach((member, state) -> states.put(member, state.join()));
                    return Resolution.of(states.get(self), states);
                });
    }

    private CompletableFuture<EntryState> ask(MemberList.Member member, byte[] request) {
        CompletionStage<byte[]> response =
                member.equals(self) ? respond(request) : consensus.messenger().send(member.address(), request, TIMEOUT);
        return response.thenApply(bytes -> new BinaryReader(bytes).getCode(EntryState.CODES))
                .exceptionally(failure -> {
                    LOG.debug("cannot ask about a poison entry member={}", member.host(), failure);
                    return EntryState.UNKNOWN;
                })
                .toCompletableFuture();
    }

    private CompletionStage<byte[]> respond(byte[] request) {
        return CompletableFuture.supplyAsync(
                () -> new BinaryWriter(1)
                        .putCode(EntryState.CODES, handle(request))
                        .toByteArray(),
                blocking);
    }

    private EntryState handle(byte[] request) {
        BinaryReader in = new BinaryReader(request, 1);
        PoisonEntry entry = PoisonEntry.get(in);
        if (MessageKind.of(request) == MessageKind.ENTRY_HOLD) {
            replicas.hold(entry);
        } else {
            replicas.tryToApply(entry);
        }
        EntryState state = replicas.stateOf(entry);
        return state == EntryState.APPLIED && catalogue.get().poolVersion() > in.getVarint()
                ? EntryState.NEWER_VERSION
                : state;
    }
}
