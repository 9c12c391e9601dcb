package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.ReplicaChange;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.VectorIndex;
import java.util.List;

/**
 * Encodes the settings that were added after the first format version of a table definition or table change. They are
 * appended at the end, and only if they are specified.
 */
final class SettingsExtensionCodec {
    static final int FIRST = 1;

    /** With continuous backups. */
    static final int BACKUPS = 2;

    /** With policies, and optionally continuous backups. */
    static final int POLICIES = 3;

    private SettingsExtensionCodec() {}

    /** With replicas in other regions, and optionally the earlier extensions. */
    static final int REPLICAS = 4;

    /** With vector indexes, and optionally the earlier extensions. Used only for definitions. */
    static final int VECTORS = 5;

    /** With Contributor Insights, and optionally the earlier extensions. From pool version 11. */
    static final int INSIGHTS = 6;

    /** Returns the lowest version that can hold the given settings. Null means unspecified. */
    static int version(
            ContinuousBackupsSpecification backups, Object policies, Object replicas, Object vectors, Object insights) {
        if (insights != null) {
            return INSIGHTS;
        }
        if (vectors != null) {
            return VECTORS;
        }
        if (replicas != null) {
            return REPLICAS;
        }
        return policies != null ? POLICIES : backups != null ? BACKUPS : FIRST;
    }

    static void put(BinaryWriter out, int version, ContinuousBackupsSpecification backups) {
        if (version >= POLICIES) {
            out.putBoolean(backups != null);
        }
        if (backups != null) {
            // An unspecified period is written as 0.
            out.putBoolean(backups.enabled()).putVarint(backups.periodDays() == null ? 0 : backups.periodDays());
        }
    }

    static ContinuousBackupsSpecification getBackups(BinaryReader in, int version) {
        if (version == FIRST || version >= POLICIES && !in.getBoolean()) {
            return null;
        }
        boolean enabled = in.getBoolean();
        int periodDays = Math.toIntExact(in.getVarint());
        return new ContinuousBackupsSpecification(enabled, periodDays == 0 ? null : periodDays);
    }

    /** Policies need a presence flag in versions where other fields can follow. */
    private static void putPresence(BinaryWriter out, int version, Object policies) {
        if (version >= REPLICAS) {
            out.putBoolean(policies != null);
        }
    }

    private static boolean arePoliciesNext(BinaryReader in, int version) {
        return version == POLICIES || version >= REPLICAS && in.getBoolean();
    }

    static void put(BinaryWriter out, int version, ResourcePolicies policiesOrNull) {
        putPresence(out, version, policiesOrNull);
        if (policiesOrNull != null) {
            out.putOptionalString(policiesOrNull.table()).putOptionalString(policiesOrNull.stream());
        }
    }

    static ResourcePolicies getPolicies(BinaryReader in, int version) {
        return arePoliciesNext(in, version)
                ? new ResourcePolicies(in.getOptionalString(), in.getOptionalString())
                : null;
    }

    static void put(BinaryWriter out, int version, PolicyChange changeOrNull) {
        putPresence(out, version, changeOrNull);
        if (changeOrNull != null) {
            out.putBoolean(changeOrNull.ofStream())
                    .putOptionalString(changeOrNull.policy())
                    .putOptionalString(changeOrNull.expected());
        }
    }

    static PolicyChange getPolicyChange(BinaryReader in, int version) {
        return arePoliciesNext(in, version)
                ? new PolicyChange(in.getBoolean(), in.getOptionalString(), in.getOptionalString())
                : null;
    }

    static void put(BinaryWriter out, int version, List<String> replicasOrNull) {
        if (version >= VECTORS) {
            out.putBoolean(replicasOrNull != null);
        }
        if (replicasOrNull != null) {
            out.putStrings(replicasOrNull);
        }
    }

    static List<String> getReplicas(BinaryReader in, int version) {
        boolean absent = version < REPLICAS || version >= VECTORS && !in.getBoolean();
        return absent ? null : List.copyOf(in.getList(BinaryReader::getString));
    }

    static void putVectors(BinaryWriter out, int version, List<VectorIndex> indexesOrNull) {
        if (version >= INSIGHTS) {
            out.putBoolean(indexesOrNull != null);
        }
        if (indexesOrNull != null) {
            out.putList(indexesOrNull, index -> IndexCodec.putVectorIndex(out, index));
        }
    }

    static List<VectorIndex> getVectors(BinaryReader in, int version) {
        boolean absent = version < VECTORS || version >= INSIGHTS && !in.getBoolean();
        return absent ? null : List.copyOf(in.getList(IndexCodec::getVectorIndex));
    }

    static void putInsights(BinaryWriter out, List<InsightsSetting> settingsOrNull) {
        if (settingsOrNull != null) {
            out.putList(settingsOrNull, setting -> put(out, setting));
        }
    }

    static List<InsightsSetting> getInsights(BinaryReader in, int version) {
        return version < INSIGHTS ? null : List.copyOf(in.getList(source -> getInsightsSetting(source, version)));
    }

    static void put(BinaryWriter out, InsightsSetting settingOrNull) {
        if (settingOrNull != null) {
            out.putOptionalString(settingOrNull.index())
                    .putBoolean(settingOrNull.enabled())
                    .putBoolean(settingOrNull.mode() != null);
            if (settingOrNull.mode() != null) {
                out.putCode(EnumCodes.INSIGHTS_MODE, settingOrNull.mode());
            }
            out.putVarint(settingOrNull.changedAtMillis());
        }
    }

    static InsightsSetting getInsightsSetting(BinaryReader in, int version) {
        return version < INSIGHTS
                ? null
                : new InsightsSetting(
                        in.getOptionalString(),
                        in.getBoolean(),
                        in.getBoolean() ? in.getCode(EnumCodes.INSIGHTS_MODE) : null,
                        in.getVarint());
    }

    static void put(BinaryWriter out, int version, ReplicaChange changeOrNull) {
        if (version >= INSIGHTS) {
            out.putBoolean(changeOrNull != null);
        }
        if (changeOrNull != null) {
            out.putString(changeOrNull.region()).putBoolean(changeOrNull.joins());
        }
    }

    static ReplicaChange getReplicaChange(BinaryReader in, int version) {
        boolean absent = version < REPLICAS || version >= INSIGHTS && !in.getBoolean();
        return absent ? null : new ReplicaChange(in.getString(), in.getBoolean());
    }
}
