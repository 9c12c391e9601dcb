package dev.tepui.storage.api.http;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.pool.control.region.ForwardedRequest;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path {@code /multi-region} of the API, for clients such as Terraform that send the requests for several regions
 * to one endpoint. It forwards a request to the region for which it is signed; every other path ignores that region.
 * See docs/decisions/global-tables.md.
 *
 * @param here the region of this pool
 */
public record MultiRegionEndpoint(String here, RegionLink link) {
    /** The operations that manage a replica. Items never travel this way. */
    public static final Set<String> OPERATIONS = Set.of(
            "DescribeTable",
            "UpdateTable",
            "DescribeTimeToLive",
            "DescribeContinuousBackups",
            "UpdateContinuousBackups",
            "ListTagsOfResource",
            "TagResource",
            "UntagResource");

    /** The KMS operation with which Terraform looks up the default key whenever it reads a replica. */
    static final String DESCRIBE_KEY = "DescribeKey";

    private static final String PATH = "/multi-region";
    private static final int BODY_MAX_BYTES = 64 * 1024;
    private static final Pattern SIGNING_REGION = Pattern.compile("Credential=[^/]*/[^/]*/([^/]{1,128})/");

    private static boolean isAddressed(HttpServerRequest request) {
        String path = request.path();
        return PATH.equals(path) || (PATH + "/").equals(path);
    }

    /** Whether a request is KMS DescribeKey at this endpoint. */
    static boolean isKeyLookup(HttpServerRequest request) {
        return isAddressed(request) && ("TrentService." + DESCRIBE_KEY).equals(request.getHeader(ApiExchanges.TARGET));
    }

    /** Whether {@link #handle} responds to a request instead of an operation of this pool. */
    boolean handles(HttpServerRequest request) {
        return isAddressed(request) && (isKeyLookup(request) || !here.equals(signingRegion(request)));
    }

    private String signingRegion(HttpServerRequest request) {
        String authorization = request.getHeader(HttpHeaders.AUTHORIZATION);
        Matcher region = SIGNING_REGION.matcher(authorization == null ? "" : authorization);
        return region.find() ? region.group(1) : here;
    }

    /** Responds to a request whose client this pool has authenticated. */
    CompletionStage<Operation.ResponseBody> handle(HttpServerRequest request, String operation, byte[] body) {
        String region = signingRegion(request);
        if (!here.equals(region) && !link.others().contains(region)) {
            throw ApiError.validation("The request is signed for the region " + region + ", which is neither " + here
                    + " nor one of its peers " + link.others());
        }
        if (body.length > BODY_MAX_BYTES) {
            throw ApiError.validation("A request for another region can have at most " + BODY_MAX_BYTES + " bytes");
        }
        if (isKeyLookup(request)) {
            return CompletableFuture.completedFuture(describeKey(region, body));
        }
        if (!OPERATIONS.contains(operation)) {
            throw ApiError.validation(
                    operation + " is not forwarded to other regions. Send it to the endpoint of " + region);
        }
        Map<String, String> headers = new TreeMap<>();
        request.headers()
                .forEach((name, value) ->
                        headers.merge(name.toLowerCase(Locale.ROOT), value, (first, next) -> first + "," + next));
        return link.forward(region, new ForwardedRequest(request.uri(), headers, body, request.isSSL()))
                .handle((response, failure) -> {
                    if (failure != null) {
                        Throwable cause = Stages.unwrap(failure);
                        throw ApiError.outcomeUnknown("Region " + region + " cannot be reached: " + cause.getMessage());
                    }
                    if (response.error() != null) {
                        throw error(region, response);
                    }
                    return out -> out.json(response.text());
                });
    }

    private static ApiError error(String region, ForwardedRequest.Response response) {
        ApiError.Type type = Arrays.stream(ApiError.Type.values())
                .filter(known -> known.shortName().equals(response.error()))
                .findFirst()
                .orElse(null);
        if (type == null) {
            return ApiError.outcomeUnknown(
                    "Region " + region + " returned " + response.error() + ": " + response.text());
        }
        return ApiError.of(
                type,
                type.isAccessError() ? "Region " + region + " denied access: " + response.text() : response.text());
    }

    private static Operation.ResponseBody describeKey(String region, byte[] body) {
        Object keyId;
        try {
            keyId = Buffer.buffer(body).toJsonObject().getValue("KeyId");
        } catch (DecodeException notJson) {
            throw ApiError.serialization(null);
        }
        if (!TableEncryption.ALIAS_OF_THE_SERVICE.equals(keyId)) {
            throw ApiError.validation("KeyId must be " + TableEncryption.ALIAS_OF_THE_SERVICE);
        }
        String arn = TableEncryption.keyArn(region);
        return out -> out.beginObject()
                .name("KeyMetadata")
                .beginObject()
                .member("KeyId", arn)
                .member("Arn", arn)
                .endObject()
                .endObject();
    }
}
