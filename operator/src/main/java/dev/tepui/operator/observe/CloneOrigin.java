package dev.tepui.operator.observe;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.BackupState;
import dev.tepui.admin.Bodies;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves a {@code restoreFrom} that names a namespace. It contacts the source's pool only with its owner's consent.
 */
public record CloneOrigin(Table target, Sources sources) {
    /** Looks up the possible sources. */
    public interface Sources {
        /** The Tables of the source's namespace. */
        Stream<Table> tables();

        /** The Backup of that name in the source's namespace. */
        Optional<Backup> backup(String name);

        /** How to reach the pool of a Table; empty if it does not serve that Table. */
        Optional<PoolAccess> access(Table source);

        /** Asks a pool for the right to read one of its archives. */
        NodeResponse<Bodies.CloneGrant> grant(PoolAccess pool, Bodies.CloneRequest request);
    }

    private static final Pattern TABLE_OF_BACKUP = Pattern.compile(":table/([^/]+)/backup/");

    static boolean isClone(Table table) {
        return table.getSpec().restoreFrom != null
                && table.getSpec().restoreFrom.namespace() != null;
    }

    /** The result is the same for a missing source and for one without consent, so it reveals no names. */
    public RestoreOrigin resolve() {
        RestoreSource from = target.getSpec().restoreFrom;
        String namespace = target.getMetadata().getNamespace();
        List<Table> allowing = sources.tables()
                .filter(table -> table.getSpec().allowClonesTo != null
                        && table.getSpec().allowClonesTo.contains(namespace))
                .toList();
        Optional<Backup> backup = allowing.isEmpty() || from.backupRef() == null
                ? Optional.empty()
                : sources.backup(from.backupRef().name());
        List<Table> named =
                allowing.stream().filter(table -> isNamed(table, from, backup)).toList();
        if (named.isEmpty()) {
            return new RestoreOrigin.Unknown(
                    ConditionReason.CLONE_NOT_ALLOWED,
                    "The namespace " + from.namespace() + " has no such source, or its Table does not list " + namespace
                            + " in spec.allowClonesTo. Ask the owner of that Table to add it.");
        }
        if (named.stream().map(Tenancy::of).distinct().count() > 1) {
            return notFound("Tables of several pools have the source's name. Select one with tableRef or backupRef.");
        }
        Optional<String> completed = backup.map(Backup::getStatus)
                .filter(status -> BackupState.isCompleted(status.backupStatus))
                .map(status -> status.ackResourceMetadata.arn());
        if (backup.isPresent() && completed.isEmpty()) {
            return notReady("The Backup " + from.backupRef().name() + " is not available yet.");
        }
        Table source = named.getFirst();
        String arn = completed.orElse(from.backupARN());
        if (arn != null && !source.getSpec().tableName.equals(tableOf(arn))) {
            return notFound("The backup is not one of the table " + source.getSpec().tableName + ".");
        }
        Bodies.CloneRequest request = new Bodies.CloneRequest(
                EffectiveDefinition.of(target.getSpec()).definition(),
                arn,
                arn == null ? source.getSpec().tableName : null,
                from.time() == null ? null : OffsetDateTime.parse(from.time()).toEpochSecond());
        return sources.access(source)
                .map(pool -> granted(pool, sources.grant(pool, request)))
                .orElseGet(() -> notReady("The source's pool is not ready."));
    }

    private static boolean isNamed(Table table, RestoreSource from, Optional<Backup> backup) {
        String name = table.getSpec().tableName;
        if (from.tableRef() != null) {
            return from.tableRef().name().equals(table.getMetadata().getName());
        }
        if (from.backupRef() != null) {
            return backup.filter(found -> name.equals(found.getSpec().tableName)
                            && Tenancy.of(found).equals(Tenancy.of(table)))
                    .isPresent();
        }
        return name.equals(from.backupARN() == null ? from.tableName() : tableOf(from.backupARN()));
    }

    /** The pool finds a backup by the end of its ARN, so the last table in it counts. */
    private static String tableOf(String backupArn) {
        return TABLE_OF_BACKUP
                .matcher(backupArn)
                .results()
                .map(found -> found.group(1))
                .reduce((first, last) -> last)
                .orElse(null);
    }

    private static RestoreOrigin granted(PoolAccess pool, NodeResponse<Bodies.CloneGrant> response) {
        return switch (response) {
            case NodeResponse.Ok<Bodies.CloneGrant>(Bodies.CloneGrant grant) -> {
                ObjectNode source = JsonNodeFactory.instance.objectNode();
                ArrayNode endpoints = source.putObject("clone")
                        .put("restore", grant.restore())
                        .put("token", grant.token())
                        .put("certificates", pool.trusted())
                        .putArray("endpoints");
                pool.hosts().forEach(host -> endpoints.add(pool.endpoint(host)));
                yield new RestoreOrigin.Known(source);
            }
            case NodeResponse.NotFound<Bodies.CloneGrant> none ->
                notFound("The source's pool does not have that table or backup,"
                        + " or has not been upgraded to this release.");
            case NodeResponse.Invalid<Bodies.CloneGrant>(String message) ->
                notFound("The source cannot be cloned: " + message);
            default ->
                notReady("The source's pool cannot provide it now, and the operator retries: " + response.describe());
        };
    }

    private static RestoreOrigin notFound(String message) {
        return new RestoreOrigin.Unknown(ConditionReason.RESTORE_SOURCE_NOT_FOUND, message);
    }

    private static RestoreOrigin notReady(String message) {
        return new RestoreOrigin.Unknown(ConditionReason.RESTORE_SOURCE_NOT_READY, message);
    }
}
