package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Objects;

/**
 * Encryption at rest as clients see it. It is a pool-wide setting. In an encrypted pool, every table is encrypted with
 * its own key, which the pool's key protects, and is described as encrypted. In other pools, no table can be encrypted.
 *
 * @param simulation null unless the server accepts and describes any settings without encrypting
 */
public record TableEncryption(String region, boolean isOn, Simulation simulation) {
    /** Remembers the key that each table has requested. */
    public interface Simulation {
        /** Returns null if the table has requested none. */
        String keyOf(Table table);

        /** Replaces or removes a table's key. */
        void set(Table table, String keyOrNull);
    }

    private static final String ALIAS = "alias/tepui";

    /** The alias of DynamoDB's AWS managed key, which manifests written for AWS use. */
    public static final String ALIAS_OF_THE_SERVICE = "alias/aws/dynamodb";

    /**
     * Rejects unsupported encryption settings.
     *
     * @param parameter SSESpecification, or a parameter with the same members
     */
    public void check(Structure request, String parameter) {
        Structure wanted = request.structure(parameter);
        if (wanted == null || !wanted.isTrue("Enabled")) {
            return;
        }
        if (!isOn && simulation == null) {
            throw ApiError.invalidParameter(parameter + " cannot be enabled, because this pool does not encrypt its"
                    + " files: spec.encryption of its StoragePool is not set");
        }
        if ("AES256".equals(wanted.string("SSEType"))) {
            throw ApiError.invalidParameter("SSEType must be KMS");
        }
        String key = wanted.string("KMSMasterKeyId");
        if (key != null && simulation == null && !isKeyOfThePool(key)) {
            throw ApiError.invalidParameter(
                    "KMSMasterKeyId must be " + ALIAS + " or absent: the pool's key protects all tables");
        }
    }

    /** Rejects an UpdateTable request that disables the encryption of a table that has none. */
    void checkChange(Table table, Structure request) {
        Structure wanted = request.structure("SSESpecification");
        if (wanted != null && Boolean.FALSE.equals(wanted.get("Enabled")) && describedKey(table) == null) {
            // DynamoDB's text refers to its own default key.
            throw ApiError.invalidParameter("Table is already encrypted by default");
        }
    }

    /** Notes the settings of a request that {@link #check} has accepted and that has succeeded. */
    public void record(Table table, Structure request, String parameter) {
        Structure wanted = request.structure(parameter);
        if (simulation != null && wanted != null) {
            String key = Objects.requireNonNullElse(wanted.string("KMSMasterKeyId"), ALIAS_OF_THE_SERVICE);
            simulation.set(table, wanted.isTrue("Enabled") ? key : null);
        }
    }

    /** Whether a client's key ID refers to the pool's key. */
    boolean isKeyOfThePool(String key) {
        return isOn && (key.equals(ALIAS) || key.equals(ALIAS_OF_THE_SERVICE) || key.equals(arn()));
    }

    private String arn() {
        return keyArn(region);
    }

    /** The ARN under which clients see the key of a region's pool. */
    public static String keyArn(String region) {
        return "arn:aws:kms:" + region + ":" + Account.OWNER.id() + ":" + ALIAS;
    }

    private String describedKey(Table table) {
        String key = simulation == null ? null : simulation.keyOf(table);
        if (key == null || key.startsWith("arn:")) {
            return isOn ? arn() : key;
        }
        return "arn:aws:kms:" + region + ":" + Account.OWNER.id() + ":" + (key.startsWith("alias/") ? "" : "key/")
                + key;
    }

    /** Writes the member SSEDescription, if the table counts as encrypted. */
    void write(JsonOutput out, Table table) {
        String key = describedKey(table);
        if (key != null) {
            out.name("SSEDescription")
                    .beginObject()
                    .member("Status", "ENABLED")
                    .member("SSEType", "KMS")
                    .member("KMSMasterKeyArn", key)
                    .endObject();
        }
    }
}
