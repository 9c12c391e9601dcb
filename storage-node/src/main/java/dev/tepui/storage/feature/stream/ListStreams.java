package dev.tepui.storage.feature.stream;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.stream.StreamArn;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** ListStreams: lists the streams of one table or of all, including disabled streams, page by page. */
final class ListStreams implements Operation {
    /** Source: the API reference. */
    private static final int PAGE_MAX = 100;

    private final StreamLookup streams;

    ListStreams(StreamLookup streams) {
        this.streams = streams;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        String table = call.account().qualify(request.string("TableName"));
        String start = request.string("ExclusiveStartStreamArn");
        StreamArn after = start == null ? null : StreamArn.of(call.scope(), start);
        Long limit = request.number("Limit");
        if (limit != null && limit > PAGE_MAX) {
            throw ApiError.invalidParameter("Limit cannot be greater than the maximum allowed size: " + PAGE_MAX);
        }
        int most = limit == null ? PAGE_MAX : limit.intValue();
        return streams.tables().latest().thenApply(catalogue -> {
            List<StreamArn> rest = all(catalogue, call.account()).stream()
                    .filter(stream -> table == null || stream.table().equals(table))
                    .filter(stream -> after == null || stream.compareTo(after) > 0)
                    .sorted()
                    .toList();
            List<StreamArn> page = rest.subList(0, Math.min(most, rest.size()));
            return out -> {
                out.beginObject().name("Streams").beginArray();
                for (StreamArn stream : page) {
                    out.beginObject()
                            .member("StreamArn", stream.in(streams.region()))
                            .member("TableName", Account.localName(stream.table()))
                            .member("StreamLabel", stream.label())
                            .endObject();
                }
                out.endArray();
                if (page.size() < rest.size()) {
                    out.member("LastEvaluatedStreamArn", page.getLast().in(streams.region()));
                }
                out.endObject();
            };
        });
    }

    private static List<StreamArn> all(Catalogue catalogue, Account account) {
        return catalogue
                .streamingTables()
                .filter(table -> account.owns(table.name()))
                .flatMap(table ->
                        table.streams().all().stream().map(stream -> new StreamArn(table.name(), stream.label())))
                .toList();
    }
}
