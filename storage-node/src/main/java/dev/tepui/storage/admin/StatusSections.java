package dev.tepui.storage.admin;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.Quotas;
import dev.tepui.admin.SweepSettings;
import dev.tepui.storage.admin.StatusReport.Section;
import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.migration.AllowedSources;
import dev.tepui.storage.model.pool.MemberListChange;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.VersionState;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.mounted.tls.TlsState;
import dev.tepui.storage.pool.member.load.MemberLoad;
import dev.tepui.storage.pool.request.protection.Disk;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Creates the sections of {@link StatusReport}. Each section reads the current state from its supplier. */
public final class StatusSections {
    private StatusSections() {}

    /** The pool's version, and the members that delay its upgrade. */
    public static Section poolVersion(Supplier<VersionState> version) {
        return status -> status.put("poolVersion", describe(version.get()));
    }

    /** The size, free space and health of the data volume. */
    public static Section disk(
            Supplier<Disk> disk, Supplier<DiskHealth> health, LongSupplier keptBytes, Supplier<OptionalLong> ownBytes) {
        return status -> status.put("disk", describe(disk.get(), health.get(), keptBytes.getAsLong(), ownBytes.get()));
    }

    /** The node's load in the last minute; omitted while it is unknown. */
    public static Section load(Supplier<Optional<MemberLoad>> load) {
        return status -> load.get().ifPresent(known -> status.put("load", describe(known)));
    }

    /** Where users' migrations, imports and exports may use the node's own credentials. */
    public static Section restrictions(AllowedSources sources, List<String> locations) {
        return status -> status.put("restrictions", new NodeStatus.Restrictions(sources.patterns(), locations));
    }

    /** The certificates that the node uses. */
    public static Section tls(Supplier<TlsState> tls) {
        return status -> status.put("tls", describe(tls.get()));
    }

    /** The access settings and recently denied requests. */
    public static Section access(Supplier<AccessState> access) {
        return status -> status.put("access", access.get().describe());
    }

    /** The encryption of files; omitted if the supplier returns null. */
    public static Section encryption(Supplier<EncryptionState> encryption) {
        return status ->
                Optional.ofNullable(encryption.get()).ifPresent(state -> status.put("encryption", state.describe()));
    }

    /** The pool-wide settings and limits in the catalogue. */
    public static Section settings(Supplier<Catalogue> catalogue) {
        return status -> {
            Catalogue current = catalogue.get();
            status.put(
                    "timeToLive",
                    new SweepSettings(current.sweeps().rate(), current.sweeps().paused()));
            status.put("quotas", quotas(current));
            status.put("provisioned", provisioned(current));
        };
    }

    /** The placement of groups; {@code groupsLeft} counts those that are moving or still have to move or split. */
    public static Section placement(Supplier<Placement> placement, ToIntFunction<Placement> groupsLeft) {
        return status -> {
            Placement current = placement.get();
            status.put("placement", describe(current, groupsLeft.applyAsInt(current)));
        };
    }

    private static NodeStatus.PoolVersion describe(VersionState version) {
        return new NodeStatus.PoolVersion(version.current(), version.known(), version.keptBackBy());
    }

    private static NodeStatus.Disk describe(Disk disk, DiskHealth health, long keptBytes, OptionalLong ownBytes) {
        return new NodeStatus.Disk(
                disk.totalBytes(),
                disk.freeBytes(),
                disk.low(),
                health.isHealthy() ? null : health.state().label(),
                keptBytes,
                ownBytes.isPresent() ? ownBytes.getAsLong() : null);
    }

    private static NodeStatus.Load describe(MemberLoad load) {
        return new NodeStatus.Load(
                rounded(load.cpus()),
                rounded(load.cpuShare()),
                rounded(load.readUnitsPerSecond()),
                rounded(load.writeUnitsPerSecond()),
                rounded(load.readUnitsCeiling()),
                rounded(load.writeUnitsCeiling()),
                rounded(load.diskShare()),
                load.rejected(),
                rounded(load.idleCpus()),
                null,
                rounded(load.clientCost()),
                rounded(load.jobCost()));
    }

    private static Double rounded(OptionalDouble value) {
        return value.isPresent() ? rounded(value.getAsDouble()) : null;
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }

    private static NodeStatus.Tls describe(TlsState tls) {
        return tls.api() == null && tls.members() == null && tls.operator() == null
                ? null
                : new NodeStatus.Tls(describe(tls.api()), describe(tls.members()), describe(tls.operator()));
    }

    private static NodeStatus.Certificate describe(TlsState.Use use) {
        if (use == null) {
            return null;
        }
        String plain = Boolean.TRUE.equals(use.plain()) ? "Open" : "Closed";
        return new NodeStatus.Certificate(
                use.certificate(),
                use.certificate() == null ? null : use.expiresAtSeconds(),
                use.ca(),
                use.plain() == null ? null : plain,
                use.plainTo(),
                use.failure());
    }

    private static Quotas quotas(Catalogue catalogue) {
        return new Quotas(
                catalogue.quotas().tableReads(),
                catalogue.quotas().tableWrites(),
                catalogue.quotas().poolReads(),
                catalogue.quotas().poolWrites());
    }

    private static NodeStatus.Provisioned provisioned(Catalogue catalogue) {
        List<Throughput> provisioned = catalogue.tables().values().stream()
                .map(Table::definition)
                .flatMap(table -> Stream.concat(
                        Stream.ofNullable(table.provisionedThroughput()),
                        table.globalIndexes().stream().map(GlobalIndex::provisionedThroughput)))
                .filter(Objects::nonNull)
                .toList();
        return new NodeStatus.Provisioned(
                provisioned.stream().mapToLong(Throughput::readUnits).sum(),
                provisioned.stream().mapToLong(Throughput::writeUnits).sum());
    }

    private static NodeStatus.Placement describe(Placement placement, int left) {
        List<NodeStatus.Place> places = new ArrayList<>();
        for (int group = 0; group < placement.places().size(); group++) {
            Placement.Place place = placement.place(group);
            places.add(new NodeStatus.Place(
                    place.cell(),
                    place.isMoving() ? place.from() : null,
                    placement.layout().firstHash(group),
                    placement.layout().lastHash(group)));
        }
        Placement.PlannedSplit split = placement.planned();
        MemberListChange change = placement.change();
        return new NodeStatus.Placement(
                placement.version(),
                placement.members().text(),
                placement.cells(),
                left,
                places,
                split == null ? null : new NodeStatus.Split(split.group(), split.firstHash()),
                change == null
                        ? null
                        : new NodeStatus.MemberChange(change.former().text(), change.groupsLeft()));
    }
}
