package dev.tepui.storage.node.admin;

import dev.tepui.storage.archive.objectstore.ObjectStoreProbe;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.migration.AllowedSources;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.VersionState;
import dev.tepui.storage.node.admin.NodeStatus.Section;
import dev.tepui.storage.node.tls.TlsState;
import dev.tepui.storage.pool.load.MemberLoad;
import dev.tepui.storage.pool.protection.Disk;
import dev.tepui.storage.pool.region.RegionContact;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Creates the sections of {@link NodeStatus}. Each section reads the current state from its supplier. */
public final class StatusSections {
    private StatusSections() {}

    /** The pool's version, and the members that delay its upgrade. */
    public static Section poolVersion(Supplier<VersionState> version) {
        return out -> write(out.name("poolVersion"), version.get());
    }

    /** The size and free space of the data volume. */
    public static Section disk(Supplier<Disk> disk) {
        return out -> write(out.name("disk"), disk.get());
    }

    /** The node's load in the last minute; omitted while it is unknown. */
    public static Section load(Supplier<Optional<MemberLoad>> load) {
        return out -> load.get().ifPresent(known -> write(out.name("load"), known));
    }

    /** Whether backups can be written and read, and what the pool holds back after a total loss. */
    public static Section objectStore(Supplier<ObjectStoreProbe.State> store, Supplier<Catalogue> catalogue) {
        return out -> write(out.name("objectStore"), store.get(), catalogue.get());
    }

    /** Where users' migrations, imports and exports may use the node's own credentials. */
    public static Section restrictions(AllowedSources sources, List<String> locations) {
        return out -> {
            out.name("restrictions").beginObject().name("migrationSources").beginArray();
            sources.patterns().forEach(out::string);
            out.endArray().name("locations").beginArray();
            locations.forEach(out::string);
            out.endArray().endObject();
        };
    }

    /** The certificates that the node uses. */
    public static Section tls(Supplier<TlsState> tls) {
        return out -> TlsJson.write(out, tls.get());
    }

    /** The access settings and recently denied requests. */
    public static Section access(Supplier<AccessState> access) {
        return out -> access.get().write(out.name("access"));
    }

    /** The encryption of files; omitted if the supplier returns null. */
    public static Section encryption(Supplier<EncryptionJson.State> encryption) {
        return out -> EncryptionJson.write(out, encryption.get());
    }

    /** The links to other regions. */
    public static Section regions(Supplier<List<RegionContact>> regions) {
        return out -> RegionsJson.write(out, regions.get());
    }

    /** The pool-wide settings and limits in the catalogue. */
    public static Section settings(Supplier<Catalogue> catalogue) {
        return out -> {
            Catalogue current = catalogue.get();
            AdminJson.write(out.name("timeToLive"), current.sweeps());
            LimitsJson.write(out, current);
        };
    }

    /** The placement of groups; {@code groupsLeft} counts those that are moving or still have to move. */
    public static Section placement(Supplier<Placement> placement, ToIntFunction<Placement> groupsLeft) {
        return out -> {
            Placement current = placement.get();
            write(out.name("placement"), current, groupsLeft.applyAsInt(current));
        };
    }

    private static void write(JsonOutput out, VersionState version) {
        out.beginObject().member("current", version.current()).member("known", version.known());
        if (!version.keptBackBy().isEmpty()) {
            out.name("keptBackBy").beginArray();
            version.keptBackBy().forEach(out::string);
            out.endArray();
        }
        out.endObject();
    }

    private static void write(JsonOutput out, Disk disk) {
        out.beginObject()
                .member("totalBytes", disk.totalBytes())
                .member("freeBytes", disk.freeBytes())
                .member("low", disk.low())
                .endObject();
    }

    private static void write(JsonOutput out, MemberLoad load) {
        out.beginObject();
        write(out, "processors", load.cpus());
        write(out, "processorShare", load.cpuShare());
        write(out, "readUnitsPerSecond", load.readUnitsPerSecond());
        write(out, "writeUnitsPerSecond", load.writeUnitsPerSecond());
        load.readUnitsCeiling().ifPresent(units -> write(out, "readUnitsCeiling", units));
        load.writeUnitsCeiling().ifPresent(units -> write(out, "writeUnitsCeiling", units));
        write(out, "diskShare", load.diskShare());
        out.member("refused", load.rejected()).endObject();
    }

    /** With three decimals. */
    private static void write(JsonOutput out, String name, double value) {
        out.name(name).number(Math.round(value * 1_000) / 1_000.0);
    }

    private static void write(JsonOutput out, ObjectStoreProbe.State store, Catalogue catalogue) {
        out.beginObject().member("configured", store.configured());
        if (store.failure() != null) {
            out.member("failure", store.failure());
        }
        if (store.rpo() != null) {
            out.name("rpo").beginObject();
            if (store.rpo().seconds() != null) {
                out.member("seconds", store.rpo().seconds().longValue());
            }
            out.name("unprotectedTables").beginArray();
            store.rpo().unprotectedTables().forEach(out::string);
            out.endArray().endObject();
        }
        if (store.missingKey() != null) {
            out.member("missingKey", store.missingKey());
        }
        if (store.configured()) {
            TakeoverAdmin.writeStatus(out, catalogue);
        }
        out.endObject();
    }

    private static void write(JsonOutput out, Placement placement, int left) {
        out.beginObject()
                .member("version", placement.version())
                .member("members", placement.members().text())
                .member("cells", placement.cells())
                .member("left", left);
        out.name("groups").beginArray();
        for (int group = 0; group < placement.places().size(); group++) {
            Placement.Place place = placement.place(group);
            out.beginObject().member("cell", place.cell());
            if (place.isMoving()) {
                out.member("from", place.from());
            }
            out.member("firstHash", placement.layout().firstHash(group))
                    .member("lastHash", placement.layout().lastHash(group))
                    .endObject();
        }
        out.endArray();
        if (placement.planned() != null) {
            out.name("split");
            AdminJson.write(out, placement.planned());
        }
        out.endObject();
    }
}
