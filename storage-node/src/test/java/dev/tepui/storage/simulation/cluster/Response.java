package dev.tepui.storage.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.task.Stages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/**
 * The outcome of a request to the API or the admin API.
 *
 * @param status the HTTP status. It is 503 if the request has not been sent, and 500 if there was no response
 * @param followsUnknownOutcome whether an earlier attempt of the same request may have taken effect
 */
public record Response(int status, JsonNode body, boolean followsUnknownOutcome) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> TRANSIENT = Set.of(
            "ThrottlingException",
            "ProvisionedThroughputExceededException",
            "TransactionConflictException",
            "TransactionInProgressException");

    static Response of(int status, byte[] json) {
        return new Response(status, parse(json), false);
    }

    static Response of(Throwable failure) {
        boolean isSent = !(Stages.unwrap(failure) instanceof Messenger.NotSentException);
        return new Response(
                isSent ? 500 : 503, TextNode.valueOf(Stages.unwrap(failure).getMessage()), false);
    }

    static JsonNode parse(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isSuccess() {
        return status < 300;
    }

    /** Whether the request has failed, but may have taken effect or may still do so. */
    public boolean isUnknown() {
        return status == 500 || followsUnknownOutcome && !isSuccess();
    }

    /** Whether an SDK would retry. */
    public boolean isTransient() {
        return status >= 500 || TRANSIENT.contains(error());
    }

    /** Returns the short name of the error; empty if there is none. */
    public String error() {
        String type = body.has("__type")
                ? body.get("__type").asText()
                : body.path("error").asText();
        return type.substring(type.indexOf('#') + 1);
    }

    /** Fails unless the request has succeeded or has one of these errors. */
    public Response expecting(String... errors) {
        if (!isSuccess() && !List.of(errors).contains(error())) {
            throw new AssertionError("unexpected response " + this);
        }
        return this;
    }

    /** Returns the text at a JSON pointer; empty if there is none. */
    public String text(String pointer) {
        return body.at(pointer).asText();
    }

    @Override
    public String toString() {
        return status + " " + body;
    }
}
