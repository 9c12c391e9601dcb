package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A batch for a function.
 *
 * @param function the name of the Secret whose token authorizes an instance to receive the event
 * @param timeoutMillis the time that the handler has, counted from when an instance claims the event
 * @param isWanted whether the batch may still be delivered; must be cheap and take no lock
 * @param outcomeOf interprets what the handler returned
 */
record Invocation(
        String function,
        String functionArn,
        byte[] event,
        long timeoutMillis,
        BooleanSupplier isWanted,
        Function<byte[], SendOutcome> outcomeOf) {}
