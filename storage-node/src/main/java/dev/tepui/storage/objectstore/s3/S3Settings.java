package dev.tepui.storage.objectstore.s3;

import java.net.URI;
import java.nio.file.Path;

/**
 * The connection settings of an S3 object store.
 *
 * @param endpoint the endpoint of an S3-compatible store; null for AWS
 * @param region the signing region
 * @param pathStyle whether the bucket name is in the path instead of the host name
 * @param caFile PEM certificates of additional trusted CAs, reloaded on change; null for none
 * @param credentialsDirectory a directory with the files accessKeyId, secretAccessKey and optionally sessionToken,
 *     which are read for each request; null to use the environment or the pod's service account
 */
public record S3Settings(URI endpoint, String region, boolean pathStyle, Path caFile, Path credentialsDirectory) {
    /** Describes the store's location for messages. */
    String describeLocation() {
        return endpoint == null ? "AWS, region " + region : endpoint.toString();
    }
}
