package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.model.table.TimeToLive;
import dev.tepui.storage.model.table.VectorIndex;

/** The stored codes of the enums in tables, changes, backups and jobs. See {@link CodeTable} for the rules. */
final class EnumCodes {
    static final CodeTable<Table.Status> TABLE_STATUS = CodeTable.of(Table.Status.class, constant -> switch (constant) {
        case CREATING -> 0;
        case ACTIVE -> 1;
        case DELETING -> 2;
        case LOADING -> 3;
    });

    static final CodeTable<TableDefinition.BillingMode> BILLING_MODE =
            CodeTable.of(TableDefinition.BillingMode.class, constant -> switch (constant) {
                case PROVISIONED -> 0;
                case PAY_PER_REQUEST -> 1;
            });

    static final CodeTable<InsightsSetting.Mode> INSIGHTS_MODE =
            CodeTable.of(InsightsSetting.Mode.class, constant -> switch (constant) {
                case ACCESSED_AND_THROTTLED_KEYS -> 0;
                case THROTTLED_KEYS -> 1;
            });

    static final CodeTable<TableDefinition.KeyType> KEY_TYPE =
            CodeTable.of(TableDefinition.KeyType.class, constant -> switch (constant) {
                case S -> 0;
                case N -> 1;
                case B -> 2;
            });

    static final CodeTable<TableDefinition.Role> KEY_ROLE =
            CodeTable.of(TableDefinition.Role.class, constant -> switch (constant) {
                case HASH -> 0;
                case RANGE -> 1;
            });

    static final CodeTable<TableDefinition.ProjectionType> PROJECTION_TYPE =
            CodeTable.of(TableDefinition.ProjectionType.class, constant -> switch (constant) {
                case KEYS_ONLY -> 0;
                case INCLUDE -> 1;
                case ALL -> 2;
            });

    static final CodeTable<TableIndex.Status> INDEX_STATUS =
            CodeTable.of(TableIndex.Status.class, constant -> switch (constant) {
                case CREATING -> 0;
                case BACKFILLING -> 1;
                case ACTIVE -> 2;
                case DELETING -> 3;
                case DROPPING -> 4;
                case LOADING -> 5;
            });

    static final CodeTable<VectorIndex.DistanceFunction> DISTANCE_FUNCTION =
            CodeTable.of(VectorIndex.DistanceFunction.class, constant -> switch (constant) {
                case COSINE -> 0;
                case EUCLIDEAN -> 1;
                case DOT_PRODUCT -> 2;
            });

    static final CodeTable<VectorIndex.SearchRole> SEARCH_ROLE =
            CodeTable.of(VectorIndex.SearchRole.class, constant -> switch (constant) {
                case HASH -> 0;
                case INLINE_FILTER -> 1;
            });

    static final CodeTable<TimeToLive.Status> TIME_TO_LIVE_STATUS =
            CodeTable.of(TimeToLive.Status.class, constant -> switch (constant) {
                case ENABLING -> 0;
                case ENABLED -> 1;
                case DISABLING -> 2;
                case DISABLED -> 3;
            });

    static final CodeTable<StreamSpecification.ViewType> VIEW_TYPE =
            CodeTable.of(StreamSpecification.ViewType.class, constant -> switch (constant) {
                case KEYS_ONLY -> 0;
                case NEW_IMAGE -> 1;
                case OLD_IMAGE -> 2;
                case NEW_AND_OLD_IMAGES -> 3;
            });

    static final CodeTable<TableStream.Status> STREAM_STATUS =
            CodeTable.of(TableStream.Status.class, constant -> switch (constant) {
                case ENABLING -> 0;
                case ENABLED -> 1;
                case DISABLING -> 2;
                case DISABLED -> 3;
            });

    static final CodeTable<TableSink.Status> SINK_STATUS =
            CodeTable.of(TableSink.Status.class, constant -> switch (constant) {
                case STARTING -> 0;
                case ACTIVE -> 1;
                case STOPPING -> 2;
            });

    static final CodeTable<TableArchive.Status> ARCHIVE_STATUS =
            CodeTable.of(TableArchive.Status.class, constant -> switch (constant) {
                case STARTING -> 0;
                case ACTIVE -> 1;
                case STOPPING -> 2;
            });

    static final CodeTable<TableReplica.Status> REPLICA_STATUS =
            CodeTable.of(TableReplica.Status.class, constant -> switch (constant) {
                case CREATING -> 0;
                case ACTIVE -> 1;
                case DELETING -> 2;
                case CREATION_FAILED -> 3;
                case ARCHIVED -> 4;
            });

    static final CodeTable<Change.Kind> CHANGE_KIND = CodeTable.of(Change.Kind.class, constant -> switch (constant) {
        case INSERT -> 0;
        case MODIFY -> 1;
        case REMOVE -> 2;
    });

    static final CodeTable<Change.Cause> CHANGE_CAUSE = CodeTable.of(Change.Cause.class, constant -> switch (constant) {
        case CLIENT -> 0;
        case EXPIRY -> 1;
        case BACKFILL -> 2;
        case REPLICATION -> 3;
        case MIGRATION -> 4;
    });

    static final CodeTable<Backup.Type> BACKUP_TYPE = CodeTable.of(Backup.Type.class, constant -> switch (constant) {
        case USER -> 0;
        case SYSTEM -> 1;
    });

    static final CodeTable<Backup.Status> BACKUP_STATUS =
            CodeTable.of(Backup.Status.class, constant -> switch (constant) {
                case CREATING -> 0;
                case AVAILABLE -> 1;
                case DAMAGED -> 2;
                case FAILED -> 3;
            });

    static final CodeTable<Job.Status> JOB_STATUS = CodeTable.of(Job.Status.class, constant -> switch (constant) {
        case RUNNING -> 0;
        case COMPLETED -> 1;
        case FAILED -> 2;
    });

    private EnumCodes() {}
}
