package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The table from which a migration reads. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MigrationSource(
        @Required @JsonPropertyDescription("The name of the source table. Immutable.") @Size(min = 3, max = 255)
        String tableName,

        @Required
        @JsonPropertyDescription("The region of the source table, such as `eu-west-1`. Immutable.")
        @Size(min = 1, max = 63)
        String region,

        @JsonPropertyDescription(
                "The HTTP or HTTPS URL of the source's DynamoDB API. Defaults to AWS's endpoint for the"
                        + " region. Immutable.")
        @Size(max = 512)
        String endpoint,

        @JsonPropertyDescription("The HTTP or HTTPS URL of the source's DynamoDB Streams API. Defaults to `endpoint` if"
                + " that is set, and otherwise to AWS's endpoint for the region. Immutable.")
        @Size(max = 512)
        String streamsEndpoint,

        @JsonPropertyDescription("A Secret with the keys `AWS_ACCESS_KEY_ID`, `AWS_SECRET_ACCESS_KEY`, and optionally"
                + " `AWS_SESSION_TOKEN` and `ca.crt`. It must be in the same namespace and have the label"
                + " `tepui.dev/external-credentials: \"true\"`. Required with `endpoint` or `streamsEndpoint`."
                + " If omitted, members use their own AWS identity, and the pool's `allowedMigrationSources` must"
                + " list the source.")
        @Size(min = 1, max = 253)
        String credentialsSecretName) {}
