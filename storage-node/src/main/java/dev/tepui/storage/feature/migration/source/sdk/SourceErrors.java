package dev.tepui.storage.feature.migration.source.sdk;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Classifies the SDK's failures. A message names the error code but never quotes the source's text, which can contain
 * the session token or the content of items. Pure.
 */
final class SourceErrors {
    private static final Pattern CODE = Pattern.compile("[A-Za-z]{1,60}");

    private SourceErrors() {}

    static SourceException of(String operation, SdkException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SourceException known) {
                return known;
            }
            if (cause instanceof UnknownHostException) {
                return unreachable(operation, "Its host name cannot be resolved. Check the region and the endpoint.");
            }
            if (cause instanceof SSLException) {
                return unreachable(
                        operation, "The TLS connection failed. For a private CA, add ca.crt to the source's Secret.");
            }
        }
        return failure instanceof AwsServiceException response
                ? ofResponse(operation, response)
                : unreachable(operation, "It is unreachable, timed out, or returned a malformed response.");
    }

    /** Fails the request if its response lacks a member. */
    static <T> T required(T member) {
        if (member == null) {
            throw SdkClientException.create("the response lacks a required member");
        }
        return member;
    }

    /** A response that lacks its items must not pass for an empty table. */
    static SourceException malformed(String operation) {
        return unreachable(operation, "The response is malformed. Check the endpoint.");
    }

    private static SourceException unreachable(String operation, String advice) {
        return new SourceException(Kind.UNREACHABLE, operation + " failed at the source. " + advice);
    }

    private static SourceException ofResponse(String operation, AwsServiceException response) {
        String code = response.awsErrorDetails() == null
                ? ""
                : Objects.requireNonNullElse(response.awsErrorDetails().errorCode(), "");
        Kind kind = kind(code, response);
        String advice = switch (kind) {
            case ACCESS_DENIED -> "Check the credentials, and that they allow dynamodb:" + operation + ".";
            case NOT_FOUND -> "Check the table's name and region.";
            case THROTTLED ->
                operation.matches("DescribeStream|GetRecords|GetShardIterator")
                        ? "DynamoDB throttles a stream that has more than two readers."
                        : "Raise the table's capacity, or lower copy.maxReadCapacityUnits.";
            case REJECTED -> "Check that the endpoint serves this operation.";
            default -> "The request is retried.";
        };
        String error = CODE.matcher(code).matches() ? code : "HTTP status " + response.statusCode();
        return new SourceException(kind, operation + " failed at the source with " + error + ". " + advice);
    }

    private static Kind kind(String code, AwsServiceException response) {
        return switch (code) {
            case "TrimmedDataAccessException" -> Kind.STREAM_GAP;
            case "ResourceNotFoundException" -> Kind.NOT_FOUND;
            case "LimitExceededException" -> Kind.THROTTLED;
            case "AccessDeniedException",
                    "UnrecognizedClientException",
                    "InvalidSignatureException",
                    "IncompleteSignatureException",
                    "MissingAuthenticationTokenException",
                    "ExpiredTokenException" -> Kind.ACCESS_DENIED;
            default -> {
                int status = response.statusCode();
                if (response.isThrottlingException()) {
                    yield Kind.THROTTLED;
                }
                if (status == 401 || status == 403) {
                    yield Kind.ACCESS_DENIED;
                }
                yield status >= 500 ? Kind.UNREACHABLE : Kind.REJECTED;
            }
        };
    }
}
