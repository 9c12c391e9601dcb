package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Regions of a table, field for field as in ACK's GlobalTable. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class GlobalTableSpec {

    @Required
    @JsonPropertyDescription("The `spec.tableName` of a Table in the same namespace. Immutable.")
    @Size(max = 255)
    public String globalTableName;

    @Required
    @JsonPropertyDescription("The regions that have a replica of the table. They apply as if the Table listed them"
            + " in `tableReplicas`. If the Table sets that field itself, it takes precedence and the"
            + " condition `Stalled` reports the conflict. This field is unrelated to the replication groups"
            + " of a pool.")
    @Size(max = 50)
    public List<GlobalTableReplica> replicationGroup;
}
