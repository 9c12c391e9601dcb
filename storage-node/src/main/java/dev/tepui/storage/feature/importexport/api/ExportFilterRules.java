package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.ExpressionParameters;
import dev.tepui.storage.api.operation.Filter;
import dev.tepui.storage.api.operation.IndexAccess;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.feature.importexport.format.ExportFilter;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.function.Predicate;

/** Validates the FilterSpecification of an export by the rules of Query and Scan. Pure. */
final class ExportFilterRules {
    /** A request of up to this many characters is always accepted. It has room for three expressions of 4 KB. */
    private static final int ORDINARY_LENGTH = 16 << 10;

    /** The limit for all longer requests together, because every member keeps them in memory for 90 days. */
    private static final int LARGE_TOTAL_LENGTH = 8 << 20;

    private static final ExpressionParameters PARAMETERS = new ExpressionParameters(
            ExpressionParameters.OF_QUERY.parameters(), ExpressionParameters.OF_QUERY.withValues(), List.of());

    private ExportFilterRules() {}

    /** Parses the filter of a request, and rejects what is invalid for every table. */
    static ExportFilter parse(Structure request) {
        Structure specification = request.structure(ExportFilter.MEMBER);
        if (specification != null) {
            if (!specification.present().hasNext()) {
                throw ApiError.validation(
                        "Invalid Request: Invalid FilterSpecification: The specification can not be empty");
            }
            PARAMETERS.checkCombination(specification);
        }
        return ExportFilter.of(request);
    }

    /** Rejects a filter that does not fit the table's keys. */
    static void checkFor(Table table, ExportFilter wanted) {
        // An export consumes no capacity, so it needs no admission control.
        TableAccess access = new TableAccess(table, ItemSize.COLLECTION_MAX_BYTES, null);
        Filter filter = Filter.of(wanted.condition(), "Filter Expression");
        Paths.checkKeysAreScalars(filter.paths(), access::keyRole);
        if (wanted.projection() != null) {
            Paths.checkKeysAreScalars(wanted.projection().paths(), access::keyRole);
        }
        if (wanted.keys() != null) {
            IndexAccess items = access.index(null);
            items.checkSizes(wanted.keys().on(items.keys()));
            filter.checkForQuery(items);
        }
    }

    /**
     * Rejects a large request, given as the JSON to store, if the catalogue has no room for it. A tenant may use only
     * as much as it leaves to the others.
     */
    static void checkRoom(Catalogue catalogue, Account account, String request) {
        if (request.length() <= ORDINARY_LENGTH) {
            return;
        }
        long free = LARGE_TOTAL_LENGTH - request.length() - largeLength(catalogue, job -> true);
        long own =
                request.length() + largeLength(catalogue, job -> job.account().equals(account));
        if (free < (account.isTenant() ? own : 0)) {
            throw ApiError.limitExceeded("The pool keeps each export request for 90 days. Those larger than 16 KiB"
                    + " may use 8 MiB"
                    + (account.isTenant() ? " for all tenants together" : " in total")
                    + ", and this one exceeds that. Use a smaller FilterSpecification");
        }
    }

    private static long largeLength(Catalogue catalogue, Predicate<Job> counts) {
        return catalogue.jobs().values().stream()
                .filter(counts)
                .mapToLong(job -> job.work() instanceof Job.Export export
                        ? export.request().length()
                        : 0)
                .filter(length -> length > ORDINARY_LENGTH)
                .sum();
    }
}
