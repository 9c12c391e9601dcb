package dev.tepui.storage.objectstore.s3;

import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.remote.Diagnosis;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.sts.model.StsException;

/** Explains the error responses of S3. */
final class S3Errors {

    /** The client follows a redirect that names the bucket's region, so this one did not. */
    private static final Diagnosis OTHER_REGION = new Diagnosis(
            Kind.DENIED,
            "the bucket is in another region, and the store does not report which; use a bucket in the region of"
                    + " spec.objectStore, or correct that region");

    private S3Errors() {}

    static Diagnosis of(AwsServiceException response) {
        AwsErrorDetails error = response.awsErrorDetails();
        return ofResponse(response)
                .withDetails(response.statusCode()
                        + (error == null ? "" : " " + error.errorCode() + ": " + error.errorMessage()));
    }

    private static Diagnosis ofResponse(AwsServiceException response) {
        String code = response.awsErrorDetails() == null
                ? ""
                : String.valueOf(response.awsErrorDetails().errorCode());
        if (response instanceof StsException && response.statusCode() < 500 && !response.isThrottlingException()) {
            return new Diagnosis(
                    Kind.CREDENTIALS,
                    "STS issues no credentials for the members' ServiceAccount; "
                            + "check the trust policy of its IAM role");
        }
        if (response.statusCode() == 507 || code.contains("Quota") || code.contains("StorageFull")) {
            return new Diagnosis(Kind.FULL, "the store is full; add capacity or raise the quota");
        }
        return switch (code) {
            case "NoSuchBucket" -> Diagnosis.NO_SUCH_BUCKET;
            case "InvalidBucketName" -> new Diagnosis(Kind.NO_SUCH_BUCKET, "the bucket name is invalid; correct it");
            case "KeyTooLongError",
                    "KeyTooLong",
                    "InvalidURI",
                    "InvalidObjectName",
                    "XMinioInvalidObjectName",
                    "XMinioInvalidResourceName",
                    "XMinioObjectExistsAsDirectory",
                    "XMinioParentIsObject" ->
                new Diagnosis(Kind.REJECTED, "the store rejects the object name; choose another prefix");
            case "InvalidArgument", "InvalidRequest", "MethodNotAllowed", "EntityTooLarge" -> Diagnosis.REJECTED;
            case "InvalidObjectState" ->
                new Diagnosis(
                        Kind.DENIED,
                        "the object is in an archival storage class such as Glacier; restore it, and exclude the prefix"
                                + " from lifecycle transitions");
            // Amazon S3 adds a version instead, but Google Cloud Storage, Cloudflare R2 and some appliances do not.
            case "RetentionPolicyNotMet",
                    "ObjectUnderActiveHold",
                    "ObjectLockedByBucketPolicy",
                    "ObjectUnderRetention" -> Diagnosis.LOCKED;
            case "NoSuchKey" -> Diagnosis.NO_SUCH_OBJECT;
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                new Diagnosis(Kind.CREDENTIALS, "the store rejects the credentials; correct them in their Secret");
            case "RequestTimeTooSkewed" ->
                new Diagnosis(Kind.UNAVAILABLE, "the clocks of the store and this member differ; synchronize them");
            case "AuthorizationHeaderMalformed" -> OTHER_REGION;
            default -> ofStatus(response.statusCode());
        };
    }

    private static Diagnosis ofStatus(int status) {
        return switch (status) {
            case 301 -> OTHER_REGION;
            case 401, 403 ->
                new Diagnosis(
                        Kind.DENIED,
                        "access is denied; the credentials need s3:ListBucket, s3:GetObject, s3:PutObject and"
                                + " s3:DeleteObject");
            case 412 -> Diagnosis.REPLACED;
            default -> Diagnosis.BUSY;
        };
    }
}
