package dev.tepui.operator.nodeclient;

import java.util.Optional;

/**
 * The response of a storage node. Expected failures are values instead of exceptions, so that the plan decides how to
 * handle them.
 */
public sealed interface NodeResponse<T> {
    /** The request succeeded, or the state was already as requested. */
    record Ok<T>(T value) implements NodeResponse<T> {}

    /** The object does not exist. */
    record NotFound<T>() implements NodeResponse<T> {}

    /** The object has a different owner. A retry cannot help. */
    record Conflict<T>(String message) implements NodeResponse<T> {}

    /** The request was rejected, and a retry cannot help. The message is DynamoDB's error text. */
    record Invalid<T>(String message) implements NodeResponse<T> {}

    /** No member responded, or the outcome is unknown. A retry may help. */
    record Unreachable<T>(String message) implements NodeResponse<T> {}

    /** The value of a request that has succeeded; empty for any other outcome. */
    default Optional<T> result() {
        return this instanceof Ok<T>(T value) ? Optional.ofNullable(value) : Optional.empty();
    }

    /** Describes the outcome for a log line, without the value. */
    default String describe() {
        return switch (this) {
            case Ok<T> ok -> "succeeded";
            case NotFound<T> none -> "not found";
            case Conflict<T> conflict -> conflict.message();
            case Invalid<T> invalid -> invalid.message();
            case Unreachable<T> unreachable -> unreachable.message();
        };
    }
}
