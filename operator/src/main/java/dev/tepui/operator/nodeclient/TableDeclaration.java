package dev.tepui.operator.nodeclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.Autoscaling;
import java.util.Optional;

/**
 * The desired state of a table, as the operator sends it to a pool.
 *
 * @param definition the CreateTable request, plus the settings of separate API calls
 * @param streamSinks all sinks of the table; empty to keep the existing ones
 * @param autoscaling all autoscaling bounds that the resource specifies; empty to keep its previous ones
 * @param restoreFrom the source of the items if the pool has to create the table; empty to create an empty table
 * @param migration the live migration, or JSON's null to remove it; empty to keep the existing one
 */
public record TableDeclaration(
        String name,
        TableOwner owner,
        ObjectNode definition,
        Optional<ArrayNode> streamSinks,
        Optional<Autoscaling> autoscaling,
        Optional<ObjectNode> restoreFrom,
        Optional<JsonNode> migration) {
    /** A declaration that keeps the table's migration as it is. */
    public TableDeclaration(
            String name,
            TableOwner owner,
            ObjectNode definition,
            Optional<ArrayNode> streamSinks,
            Optional<Autoscaling> autoscaling,
            Optional<ObjectNode> restoreFrom) {
        this(name, owner, definition, streamSinks, autoscaling, restoreFrom, Optional.empty());
    }
}
