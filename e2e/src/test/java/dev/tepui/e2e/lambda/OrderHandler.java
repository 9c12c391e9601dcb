package dev.tepui.e2e.lambda;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestHandler;
import com.amazonaws.services.lambda.runtime.events.DynamodbEvent;
import com.amazonaws.services.lambda.runtime.events.StreamsEventResponse;
import com.amazonaws.services.lambda.runtime.events.StreamsEventResponse.BatchItemFailure;
import com.amazonaws.services.lambda.runtime.events.models.dynamodb.AttributeValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/**
 * A Lambda handler that appends {@code pk version} for each record to the file {@code journal} in its working
 * directory. A record with the attribute {@code fault} makes it fail in that way once.
 */
public final class OrderHandler implements RequestHandler<DynamodbEvent, StreamsEventResponse> {
    @Override
    public StreamsEventResponse handleRequest(DynamodbEvent event, Context context) {
        try {
            for (DynamodbEvent.DynamodbStreamRecord record : event.getRecords()) {
                Map<String, AttributeValue> item = record.getDynamodb().getNewImage();
                String fault = item.containsKey("fault") ? item.get("fault").getS() : null;
                if (fault != null && Path.of(fault).toFile().createNewFile()) {
                    if (!fault.equals("pause")) {
                        return fail(fault, record.getDynamodb().getSequenceNumber());
                    }
                    awaitResume();
                }
                Files.writeString(
                        Path.of("journal"),
                        item.get("pk").getS() + " " + item.get("version").getN() + "\n",
                        StandardOpenOption.APPEND);
                System.out.println(context.getInvokedFunctionArn() + " handled " + record.getEventSourceARN());
            }
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static StreamsEventResponse fail(String fault, String sequenceNumber) {
        return switch (fault) {
            case "report" -> new StreamsEventResponse(List.of(new BatchItemFailure(sequenceNumber)));
            case "throw" -> throw new IllegalStateException("confidential");
            default -> {
                // Reports success too late, and without having processed the record.
                awaitResume();
                yield null;
            }
        };
    }

    private static void awaitResume() {
        Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> Files.exists(Path.of("resume")));
    }
}
