package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.feature.dax.value.AttributeLists;
import dev.tepui.storage.feature.dax.value.UnknownListException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.AttributeList;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores DAX attribute lists in the pool's catalogue. A list's number is returned only when every member can resolve
 * it. Concurrent lookups of the same list are coalesced.
 */
public final class CatalogueAttributeLists implements AttributeLists {
    /**
     * The maximum total size of a pool's lists; see {@link AttributeList#bytes}. Every member keeps them in memory, and
     * the smallest members have 256 MiB. Enough for 16,000 lists of ten names; an application that needs more uses data
     * as attribute names.
     */
    static final long MAX_BYTES = 16L << 20;

    /** The maximum size of one list: 28,000 names of ten letters. */
    private static final long LIST_MAX_BYTES = MAX_BYTES / 8;

    /** The maximum total size of one tenant's lists. It is also limited to the room that it leaves to the others. */
    private static final long TENANT_MAX_BYTES = MAX_BYTES / 16;

    private static final String TOO_MANY = "One or more parameter values were invalid: Items have too many different"
            + " sets of attribute names for DAX clients. Do not use data, such as dates"
            + " or identifiers, as top-level attribute names; store it in a map";

    private static final String UNAVAILABLE =
            "The item's attribute names cannot be resolved right now. Please retry later";

    private final Tables tables;
    private final Groups groups;

    /** Contains only lists that are in the catalogue, so the catalogue's limit bounds it. */
    private final Map<List<String>, Long> numbers = new ConcurrentHashMap<>();

    /** The lookups in flight, keyed by number or by list. */
    private final Map<Object, CompletableFuture<Void>> inFlight = new ConcurrentHashMap<>();

    public CatalogueAttributeLists(Tables tables, Groups groups) {
        this.tables = tables;
        this.groups = groups;
    }

    /** {@inheritDoc} An unassigned number results in a ValidationException. */
    @Override
    public List<String> names(long number) {
        if (number == EMPTY) {
            return List.of();
        }
        AttributeList list = tables.current().attributeLists().get(number);
        if (list == null) {
            throw new UnknownListException(once(
                    number, () -> tables.latest().thenAccept(catalogue -> check(catalogue, number))));
        }
        return list.names();
    }

    private static void check(Catalogue catalogue, long number) {
        if (catalogue.attributeLists().get(number) == null) {
            throw unknown(number);
        }
    }

    static ApiError unknown(long number) {
        return ApiError.validation(
                "One or more parameter values were invalid: The pool does not know the attribute list " + number
                        + ". Restart the client if it has cached this list from another pool");
    }

    /** {@inheritDoc} Too many lists result in a ValidationException. */
    @Override
    public long number(List<String> names) {
        if (names.isEmpty()) {
            return EMPTY;
        }
        Long number = numbers.get(names);
        return number == null ? find(new AttributeList(List.copyOf(names))) : number;
    }

    private long find(AttributeList wanted) {
        long number = wanted.number();
        AttributeList present = tables.current().attributeLists().get(number);
        if (!wanted.equals(present)) {
            throw new UnknownListException(once(wanted, () -> keep(wanted)));
        }
        numbers.put(present.names(), number);
        return number;
    }

    private CompletionStage<Void> keep(AttributeList list) {
        // Set.copyOf would take quadratic time, because short names have adjacent hash codes.
        if (new HashSet<>(AccountAttributeLists.withFirst(list.names(), Account::localName)).size()
                < list.names().size()) {
            return CompletableFuture.failedFuture(ApiError.validation(
                    "One or more parameter values were invalid: An attribute list contains a duplicate name"));
        }
        if (list.bytes() > LIST_MAX_BYTES || exceedsTenantShare(list)) {
            return CompletableFuture.failedFuture(ApiError.validation(TOO_MANY));
        }
        // The catalogue enforces the limit too. This check avoids a write for each item that clearly exceeds it.
        if (tables.current().attributeLists().bytes() + list.bytes() > MAX_BYTES) {
            return tables.latest().thenAccept(catalogue -> {
                if (!list.equals(catalogue.attributeLists().get(list.number()))) {
                    throw ApiError.validation(TOO_MANY);
                }
            });
        }
        return groups.write(Replica.CATALOGUE, new Command.KeepAttributeList(list, MAX_BYTES))
                .thenCompose(reply -> {
                    if (reply instanceof Reply.Rejected(var kind, var message)) {
                        throw kind == Reply.Rejected.Kind.LIMIT_EXCEEDED
                                ? ApiError.validation(TOO_MANY)
                                : ApiErrorMapper.of(reply);
                    }
                    return tables.latest().thenAccept(catalogue -> {});
                });
    }

    private boolean exceedsTenantShare(AttributeList list) {
        Account account = Account.of(list.names().getFirst());
        if (!account.isTenant()) {
            return false;
        }
        // The new list is among those in flight.
        long bytes = Stream.concat(
                        tables.current().attributeLists().byNumber().values().stream(), inFlight.keySet().stream())
                .mapToLong(entry -> entry instanceof AttributeList other
                                && account.owns(other.names().getFirst())
                        ? other.bytes()
                        : 0)
                .sum();
        return bytes
                > Math.min(
                        TENANT_MAX_BYTES,
                        MAX_BYTES - tables.current().attributeLists().bytes() - list.bytes());
    }

    private CompletionStage<Void> once(Object wanted, Supplier<CompletionStage<Void>> question) {
        CompletableFuture<Void> response = new CompletableFuture<>();
        CompletableFuture<Void> earlier = inFlight.putIfAbsent(wanted, response);
        if (earlier != null) {
            return earlier;
        }
        // Turns a synchronous exception into a failed stage, so that no caller waits forever.
        CompletableFuture.completedStage(null)
                .thenCompose(now -> question.get())
                .whenComplete((done, failure) -> {
                    inFlight.remove(wanted);
                    if (failure == null) {
                        response.complete(null);
                    } else {
                        response.completeExceptionally(reported(failure));
                    }
                });
        return response;
    }

    /** The operation itself may have been applied, so the error makes no claim about that. */
    private static Throwable reported(Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        return cause instanceof Groups.UnavailableException || cause instanceof Groups.OutcomeUnknownException
                ? ApiError.internalServerError(UNAVAILABLE)
                : cause;
    }
}
