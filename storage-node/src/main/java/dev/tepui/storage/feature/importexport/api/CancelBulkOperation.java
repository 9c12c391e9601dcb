package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;

/** CancelBulkOperation: stops a bulk put. The records that it has written stay. */
record CancelBulkOperation(Tables tables, Groups groups, BulkDescription description) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return DescribeBulkOperation.find(tables, call)
                .thenCompose(job -> groups.write(
                        Replica.CATALOGUE, new Command.StopBulkPut(job.id(), BulkPut.CANCELLED), call.attempt("stop")))
                .thenApply(this::respond);
    }

    private ResponseBody respond(Reply reply) {
        if (!(reply instanceof Reply.JobIs(Job job))) {
            throw ApiErrorMapper.of(reply);
        }
        if (job.status() != Job.Status.RUNNING) {
            throw ApiError.validation(
                    "Invalid Request: The bulk operation is already in terminal state: " + BulkDescription.status(job));
        }
        return out -> out.beginObject()
                .member("BulkOperationArn", description.arn(job))
                .member("BulkOperationStatus", BulkDescription.status(job))
                .endObject();
    }
}
