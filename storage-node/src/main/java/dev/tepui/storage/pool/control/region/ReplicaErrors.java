package dev.tepui.storage.pool.control.region;

import java.util.List;

/** The error messages for replicas that cannot be added or removed. DynamoDB's own messages are reproduced verbatim. */
public final class ReplicaErrors {
    /** The table is still the source of another region's initial copy. */
    public static final String SOURCE = "Replica cannot be deleted because it has acted as a source region for new"
            + " replica(s) being added to the table in the last 24 hours.";

    /** An update or deletion names a region without a replica. Terraform matches this text to destroy a table. */
    public static final String NOT_FOUND =
            "Replica specified in the Replica Update or Replica Delete action of the request was not found.";

    private ReplicaErrors() {}

    /** A table of that name already exists in the region of the new replica. */
    public static String exists(String table) {
        return "Failed to create a the new replica of table with name: \u2018" + table
                + "\u2019 because one or more replicas already existed as tables.";
    }

    /** A region does not have the table, or its table is not part of the global table. */
    public static String unknownPeers(String region) {
        return "Update global table operation failed because one or more replicas were not part of the global table."
                + " Please retry the request without these replicas: " + List.of(region) + ".";
    }

    /** A table to be deleted has changes that a remaining region has not received. */
    public static String unreplicatedChanges(String table, String here, String region) {
        return "Table " + table + " in region " + here + " has changes that " + region
                + " does not have yet. Retry when they have been replicated. To discard them, annotate the Table"
                + " resource with tepui.dev/discard-unreplicated-writes=true and delete it.";
    }

    /** The table to be deleted in another region has deletion protection. */
    public static String deletionProtected(String table, String region) {
        return "Cannot delete table " + table + " in region " + region
                + " because it has deletion protection enabled. Disable deletion protection first.";
    }
}
