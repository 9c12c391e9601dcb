package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed regions of a table, field for field as in ACK's GlobalTable. Written by the operator only. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class GlobalTableStatus extends ResourceStatus {

    @JsonPropertyDescription("The identity of the global table, in the format of AWS Controllers for Kubernetes (ACK).")
    public AckResourceMetadata ackResourceMetadata;

    @JsonPropertyDescription("The time at which this resource was created, in RFC 3339 format.")
    public String creationDateTime;

    @JsonPropertyDescription("The state of the global table: `CREATING`, `ACTIVE` or `UPDATING`.")
    public String globalTableStatus;
}
