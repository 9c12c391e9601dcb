package dev.tepui.storage.feature.sink.consumer;

import io.cloudevents.CloudEvent;
import io.cloudevents.core.format.EventFormat;
import io.cloudevents.jackson.JsonFormat;
import java.io.ByteArrayOutputStream;
import java.util.List;

/**
 * An HTTP request with events.
 *
 * @param timeoutMillis the response timeout
 * @param responseBytesMax how much of the response's body is returned
 */
public record Post(
        String url,
        String contentType,
        byte[] body,
        long timeoutMillis,
        HttpCredentials credentials,
        int responseBytesMax) {
    private static final EventFormat FORMAT = new JsonFormat();
    private static final String BATCH = "application/cloudevents-batch+json";

    /** A request without credentials, whose response body is discarded. */
    public Post(String url, String contentType, byte[] body, long timeoutMillis) {
        this(url, contentType, body, timeoutMillis, HttpCredentials.NONE, 0);
    }

    Post with(HttpCredentials found) {
        return new Post(url, contentType, body, timeoutMillis, found, responseBytesMax);
    }

    /** Creates a request with one CloudEvent in structured mode, or several in batched mode. */
    static Post of(String url, List<CloudEvent> events, boolean batched, long timeoutMillis) {
        return batched
                ? new Post(url, BATCH, batch(events), timeoutMillis)
                : new Post(url, FORMAT.serializedContentType(), FORMAT.serialize(events.getFirst()), timeoutMillis);
    }

    /** A JSON array; the SDK writes only its elements. */
    private static byte[] batch(List<CloudEvent> events) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        char separator = '[';
        for (CloudEvent event : events) {
            out.write(separator);
            out.writeBytes(FORMAT.serialize(event));
            separator = ',';
        }
        out.write(']');
        return out.toByteArray();
    }
}
