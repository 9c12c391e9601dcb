package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.AttributeList;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import java.util.List;

/** Declares the {@link Command}s that create, change and delete tables in the catalogue. */
public sealed interface CatalogueCommands permits Command {
    /** A command for the catalogue's tables. */
    sealed interface OfCatalogue extends CatalogueCommand {}

    /**
     * Catalogue: creates a table, or changes its options. {@code id} and {@code nowMillis} are used for a new table. If
     * {@code id} is that of the existing table, the resource adopts the table, regardless of its previous owner.
     *
     * @param sinks the desired sinks, or null to leave them unchanged
     * @param migration the desired migration, or null to leave it unchanged; from pool version 12
     */
    record DeclareTable(
            TableDefinition definition,
            List<StreamSink> sinks,
            String resource,
            String id,
            long nowMillis,
            MigrationChange migration)
            implements OfCatalogue {

        /** A declaration that leaves the migration unchanged. */
        public DeclareTable(
                TableDefinition definition, List<StreamSink> sinks, String resource, String id, long nowMillis) {
            this(definition, sinks, resource, id, nowMillis, null);
        }
    }

    /**
     * Catalogue: declares a table together with the scalable targets that its resource specifies. Targets of an earlier
     * declaration that are now omitted are removed, and targets created in other ways are kept. The replies are those
     * of {@code DeclareTable}.
     *
     * @param targets the targets as they are created if none exist yet, see {@code ScalableTarget.declaredAs}
     */
    record DeclareScaledTable(DeclareTable table, List<ScalableTarget> targets) implements OfCatalogue {}

    /** Catalogue: changes the mutable settings of a table that is in use. */
    record ChangeTable(String name, TableChange change, long nowMillis) implements OfCatalogue {}

    /** Catalogue: records that all groups have applied this version of a table's {@code Consumers}. */
    record SettleConsumers(int table, long version) implements OfCatalogue {}

    /** Like {@link SettleConsumers}, but new global indexes get their entries in sorted runs. From pool version 16. */
    record LoadIndexes(int table, long version) implements OfCatalogue {}

    /** Ends the sorted runs of an index, so that it receives the table's changes. From pool version 16. */
    record FinishIndexLoad(int table, int index) implements OfCatalogue {}

    /** Catalogue: records that a global secondary index is completely built, or completely deleted. */
    record FinishIndex(int table, int index) implements OfCatalogue {}

    /** Catalogue: records that all groups have applied this version of a table's TTL setting. */
    record SettleTimeToLive(int table, long version) implements OfCatalogue {}

    /** Catalogue: removes streams of a table that have no retained records left. */
    record ForgetStreams(int table, List<String> labels) implements OfCatalogue {}

    /** Catalogue: marks a table DELETING. A null {@code resource} matches any owner. */
    record BeginDeleteTable(String name, String resource) implements OfCatalogue {}

    /** Catalogue: returns the current table and changes nothing. A retry receives the reply of the first attempt. */
    record DescribeTable(String name) implements OfCatalogue {}

    /**
     * Catalogue: applies a command if the table with this name has this ID; otherwise it is rejected with NOT_FOUND.
     */
    record IfTableIs(String name, String id, CatalogueCommand command) implements OfCatalogue {}

    /** Catalogue: removes a table whose items have been deleted from every group. */
    record RemoveTable(int table) implements OfCatalogue {}

    /**
     * Catalogue: replaces a scalable target by compare-and-set. Returns {@code Reply.Done}, or is rejected with
     * RESOURCE_IN_USE if the target has changed; the sender then retries with the current one.
     *
     * @param before the expected target, or null if there was none
     * @param after the new target, or null to remove it
     */
    record ReplaceTarget(ScalableDimension of, ScalableTarget before, ScalableTarget after) implements OfCatalogue {}

    /**
     * Catalogue: permanently registers an attribute list under its number. Returns {@code Reply.Done}, also on a retry.
     * Rejected with VALIDATION if another list has that number, and with LIMIT_EXCEEDED if there are too many lists.
     *
     * @param maxBytes the limit for the total size of all lists, see {@link AttributeList#bytes}
     */
    record KeepAttributeList(AttributeList list, long maxBytes) implements OfCatalogue {}
}
