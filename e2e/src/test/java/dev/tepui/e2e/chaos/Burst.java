package dev.tepui.e2e.chaos;

import java.util.Collections;

/**
 * A series of similar requests from concurrent clients. An API ignores the components that it has no parameter for.
 *
 * @param itemsPerRequest the size of a batch, transaction or file
 * @param actions the number of actions in an update
 * @param operandBytes the size of the value {@code :v}
 * @param comparison a term of the condition
 * @param comparisons how often the condition repeats that term; 0 for no condition
 * @param returnsItems whether the response contains the old item, also if the condition fails
 */
record Burst(
        WriteApi api,
        boolean dax,
        int requests,
        int clients,
        int itemsPerRequest,
        Kind kind,
        Mutation mutation,
        int actions,
        int operandBytes,
        String comparison,
        int comparisons,
        boolean returnsItems) {

    /** What a request does to each of its items. */
    enum Kind {
        PUT,
        UPDATE,
        DELETE
    }

    /** The most that a burst writes to a table and its indexes, so that the volumes do not fill up. */
    private static final long WRITTEN_MAX_BYTES = 300 << 20;

    private static final int REQUESTS_MAX = 1000;
    private static final int CLIENTS_MAX = 64;

    /** DynamoDB allows 300 operators and functions, and each term has up to three with its AND. */
    private static final int COMPARISONS_MAX = 100;

    /** Puts or deletes every item once. */
    static Burst ofEveryItem(Kind kind, ItemDesign items) {
        WriteApi api = kind == Kind.PUT ? WriteApi.PUT : WriteApi.DELETE;
        return new Burst(api, false, items.count(), 3, 1, kind, Mutation.REPLACE, 1, 1, "", 0, false);
    }

    static Burst choose(Choices choices, WriteApi api, Mutation mutation, TableDesign table, ItemDesign items) {
        int itemsPerRequest = Math.min(items.count(), choices.upTo(api.itemsMax));
        long affordable = WRITTEN_MAX_BYTES / ((long) items.bytes() * table.copies() * itemsPerRequest);
        int actions = choices.upTo(mutation.actionsMax());
        return new Burst(
                api,
                api.isInDax() && choices.oneIn(4),
                choices.upTo(Math.clamp(affordable, 1, REQUESTS_MAX)),
                choices.upTo(CLIENTS_MAX),
                itemsPerRequest,
                kind(choices, api),
                mutation,
                actions,
                choices.upTo(table.payloadMaxBytes()) / actions,
                choices.oneOf("v<>n", "size(v)>=:one", "NOT contains(v,:one)", "v<>a0", "v=:one"),
                choices.oneIn(3) ? choices.upTo(COMPARISONS_MAX) : 0,
                choices.oneIn(3));
    }

    private static Kind kind(Choices choices, WriteApi api) {
        return switch (api) {
            case PUT, BULK_PUT, IMPORT -> Kind.PUT;
            case UPDATE, LEGACY_UPDATE -> Kind.UPDATE;
            case DELETE -> Kind.DELETE;
            case BATCH -> choices.oneOf(Kind.PUT, Kind.PUT, Kind.DELETE);
            default -> choices.oneIn(2) ? Kind.UPDATE : choices.oneOf(Kind.values());
        };
    }

    /** An estimate of what one request writes to the log, the table, its indexes and its stream. */
    long requestBytes(TableDesign table, ItemDesign items) {
        long itemBytes = items.bytes() + 4L * table.dimensions() + (kind == Kind.UPDATE ? actions * operandBytes : 0);
        return itemBytes * itemsPerRequest * (table.copies() + 3);
    }

    /** This burst with at most so many requests, and without DAX. */
    Burst reducedTo(long requestsMax) {
        return new Burst(
                api,
                false,
                (int) Math.min(requests, requestsMax),
                clients,
                itemsPerRequest,
                kind,
                mutation,
                actions,
                operandBytes,
                comparison,
                comparisons,
                returnsItems);
    }

    String condition() {
        return String.join(" AND ", Collections.nCopies(comparisons, comparison));
    }
}
