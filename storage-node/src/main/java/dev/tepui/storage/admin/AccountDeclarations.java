package dev.tepui.storage.admin;

import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Confines what a Table resource declares to its account: the tables, Secrets and destinations that it names. Pure. */
record AccountDeclarations(Account account) {
    /** Throws IllegalArgumentException if the account may not declare this. */
    void check(TableDefinition definition, AdminJson.PutTable body, Tenants tenants) {
        if (!account.isTenant()) {
            return;
        }
        if (!definition.replicas().isEmpty()) {
            throw new IllegalArgumentException(Tenant.NO_GLOBAL_TABLES);
        }
        List<String> destinations = new ArrayList<>();
        if (body.sinks() != null) {
            body.sinks().forEach(sink -> destinations.addAll(Destinations.of(sink)));
        }
        MigrationSpec migration =
                body.migration() == null ? null : body.migration().spec();
        if (migration != null) {
            if (migration.source().credentialsSecretName() == null) {
                throw new IllegalArgumentException(
                        "A tenant cannot use the pool's AWS identity. Set spec.migration.source.credentialsSecretName");
            }
            destinations.addAll(Destinations.of(migration));
        }
        String obstacle = tenants.obstacleToContact(account, destinations);
        if (obstacle != null) {
            throw new IllegalArgumentException(obstacle);
        }
    }

    AdminJson.PutTable qualify(AdminJson.PutTable body) {
        return new AdminJson.PutTable(
                body.resource(),
                body.takes(),
                body.definition(),
                body.sinks() == null
                        ? null
                        : body.sinks().stream().map(this::qualify).toList(),
                body.source() == null ? null : qualify(body.source()),
                body.scaling() == null ? null : qualify(body.scaling()),
                body.migration() == null || body.migration().spec() == null
                        ? body.migration()
                        : new MigrationChange(qualify(body.migration().spec())));
    }

    /** Backups and imports are looked up in the account of the new table. */
    RestoreSource qualify(RestoreSource source) {
        return new RestoreSource(
                source.backupArn(),
                account.qualify(source.tableName()),
                source.importArn(),
                source.atMillis(),
                source.cloned() == null ? null : qualify(source.cloned()));
    }

    private <T> SortedMap<ScalableDimension, T> qualify(SortedMap<ScalableDimension, T> scaling) {
        SortedMap<ScalableDimension, T> qualified = new TreeMap<>();
        scaling.forEach((dimension, range) -> qualified.put(dimension.in(account), range));
        return qualified;
    }

    private StreamSink qualify(StreamSink sink) {
        StreamSink.Endpoint given = sink.endpoint();
        StreamSink.Endpoint endpoint = new StreamSink.Endpoint(
                given.target(),
                given.timeoutSeconds(),
                given.deadLetterUrl(),
                account.qualify(given.credentialsSecretName()),
                account.qualify(given.deadLetterCredentialsSecretName()));
        return new StreamSink(
                sink.name(),
                endpoint,
                sink.batchSize(),
                sink.selection(),
                sink.retryPolicy(),
                sink.batching(),
                sink.start());
    }

    private MigrationSpec qualify(MigrationSpec spec) {
        MigrationSpec.Source given = spec.source();
        MigrationSpec.Source source = new MigrationSpec.Source(
                given.tableName(),
                given.region(),
                given.endpoint(),
                given.streamsEndpoint(),
                account.qualify(given.credentialsSecretName()));
        return new MigrationSpec(
                source,
                spec.copy(),
                spec.verification(),
                spec.reverseReplication(),
                spec.primary(),
                spec.quietSeconds());
    }

    private Job.Restore qualify(Job.Restore clone) {
        RemoteArchive remote = clone.remote();
        return clone.withRemote(new RemoteArchive(account, remote.endpoints(), remote.certificates(), remote.token()));
    }
}
