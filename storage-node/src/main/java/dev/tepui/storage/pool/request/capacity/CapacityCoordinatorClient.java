package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.Messenger.NotSentException;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.Response;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.UsageReport;
import dev.tepui.storage.task.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Sends usage reports to the {@link CapacityCoordinator}, and hosts the coordinator in memory for as long as this node
 * leads the catalogue. Thread-safe.
 */
public final class CapacityCoordinatorClient implements Consumption {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Supplier<String> leader;
    private final LongSupplier ledTerm;
    private final Messenger messenger;
    private final Scheduler scheduler;
    private final Supplier<Catalogue> catalogue;
    private long term;
    private CapacityCoordinator coordinator;

    /**
     * Starts no background work.
     *
     * @param leader the address of the catalogue leader; null while there is none
     * @param ledTerm the Raft term in which this node leads the catalogue; 0 if it does not lead
     * @param catalogue the catalogue as known to this node
     */
    public CapacityCoordinatorClient(
            Supplier<String> leader,
            LongSupplier ledTerm,
            Messenger messenger,
            Scheduler scheduler,
            Supplier<Catalogue> catalogue) {
        this.leader = leader;
        this.ledTerm = ledTerm;
        this.messenger = messenger;
        this.scheduler = scheduler;
        this.catalogue = catalogue;
    }

    /** Returns the coordinator of the current term, or null if it is on another node. */
    private synchronized CapacityCoordinator coordinator() {
        long now = ledTerm.getAsLong();
        if (now != term) {
            term = now;
            coordinator = now == 0 ? null : new CapacityCoordinator(scheduler.nowMillis());
        }
        return coordinator;
    }

    /** Sends a report to the local or remote coordinator. Fails if there is no response. */
    CompletionStage<List<Response>> report(UsageReport question) {
        CapacityCoordinator here = coordinator();
        if (here != null) {
            return CompletableFuture.completedFuture(here.respond(question, scheduler.nowMillis()));
        }
        String address = leader.get();
        if (address == null) {
            return CompletableFuture.failedFuture(new NotSentException("no capacity coordinator is available"));
        }
        return messenger.send(address, question.encode(), TIMEOUT).thenApply(Response::decode);
    }

    /** Registers the handler of other members' capacity reports. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.register(this::handle, MessageKind.CAPACITY_USAGE);
    }

    /** Responds to a message of another member; fails when this node does not lead the catalogue. Never blocks. */
    public CompletionStage<byte[]> handle(byte[] message) {
        CapacityCoordinator here = coordinator();
        return here == null
                ? CompletableFuture.failedFuture(new NotSentException("this member is not the capacity coordinator"))
                : CompletableFuture.completedFuture(
                        Response.encode(here.respond(UsageReport.decode(message), scheduler.nowMillis())));
    }

    @Override
    public List<Minute> lastMinutes(ScalableDimension of) {
        CapacityCoordinator here = coordinator();
        Table table = catalogue.get().get(of.table());
        if (here == null || table == null) {
            return List.of();
        }
        int number = table.number();
        if (of.index() != null) {
            TableIndex index = table.consumers().indexes().find(of.index());
            if (index == null) {
                return List.of();
            }
            number = index.number();
        }
        return here.lastMinutes(new BudgetId(number, BudgetId.Kind.OWN, of.units()), scheduler.nowMillis());
    }
}
