package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** Identity of the table in the form that ACK's tools read. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AckResourceMetadata(
        @JsonPropertyDescription("The Amazon Resource Name (ARN).")
        String arn,

        @Required @JsonPropertyDescription("The AWS account ID in the ARN: `000000000000`, or that of a tenant.")
        String ownerAccountID,

        @JsonPropertyDescription("The AWS partition in the ARN. Always `aws`.")
        String partition,

        @Required @JsonPropertyDescription("The region of the pool.")
        String region) {}
