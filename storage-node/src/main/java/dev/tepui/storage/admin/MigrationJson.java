package dev.tepui.storage.admin;

import dev.tepui.admin.MigrationState;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.migration.MigrationSpec.Copy;
import dev.tepui.storage.model.migration.MigrationSpec.Export;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import dev.tepui.storage.model.migration.MigrationSpec.Source;
import dev.tepui.storage.wire.json.JsonOutput;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/** Reads and writes the member {@code migration} of a table's declaration. Names are those of the Table's spec. */
public final class MigrationJson {

    private static final int TEXT_MAX_LENGTH = 2_048;

    /** Source: DynamoDB's rules for table names, S3's for buckets and keys, and Kubernetes' for Secrets. */
    private static final Pattern TABLE_NAME = Pattern.compile("[a-zA-Z0-9_.-]{3,255}");

    private static final Pattern BUCKET = Pattern.compile("[a-zA-Z0-9._-]{3,255}");
    private static final Pattern SECRET_NAME = Pattern.compile("[a-z0-9.-]{1,253}");

    /** The region becomes part of a host name, so it must not contain a dot. */
    private static final Pattern REGION = Pattern.compile("[a-z0-9-]{1,63}");

    private MigrationJson() {}

    /**
     * Returns null if the body has no such member. The value null removes the migration, and <code>
     * {"discardLateChanges": true}</code> removes it without waiting for late changes.
     *
     * @throws IllegalArgumentException with the reason
     */
    static MigrationChange read(JsonObject body) {
        if (!body.containsKey("migration")) {
            return null;
        }
        try {
            JsonObject migration = object(body, "migration");
            if (migration == null) {
                return MigrationChange.DEFERRED_REMOVAL;
            }
            return migration.equals(JsonObject.of(MigrationState.DISCARD_LATE_CHANGES, true))
                    ? MigrationChange.REMOVAL
                    : new MigrationChange(spec(migration));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("migration: " + invalid.getMessage(), invalid);
        }
    }

    private static MigrationSpec spec(JsonObject migration) {
        JsonObject source = object(migration, "source");
        if (source == null) {
            throw new IllegalArgumentException("source is required");
        }
        if (!(migration.getValue("reverseReplication", false) instanceof Boolean reverseReplication)) {
            throw new IllegalArgumentException("reverseReplication must be true or false");
        }
        Primary primary = switch (text(migration, "primary")) {
            case null -> Primary.SOURCE;
            case "Source" -> Primary.SOURCE;
            case "Target" -> Primary.TARGET;
            default -> throw new IllegalArgumentException("primary must be Source or Target");
        };
        JsonObject copy = object(migration, "copy");
        return new MigrationSpec(
                source(source),
                copy == null ? Copy.DEFAULT : copy(copy),
                text(migration, "verification"),
                reverseReplication,
                primary,
                (int) count(migration, "quietPeriodSeconds", MigrationSpec.QUIET_SECONDS_MAX));
    }

    private static Source source(JsonObject source) {
        boolean hasSecret = source.getValue("credentialsSecretName") != null;
        return new Source(
                matching(source, "tableName", TABLE_NAME),
                matching(source, "region", REGION),
                endpoint(source, "endpoint"),
                endpoint(source, "streamsEndpoint"),
                hasSecret ? matching(source, "credentialsSecretName", SECRET_NAME) : null);
    }

    private static Copy copy(JsonObject copy) {
        JsonObject export = object(copy, "export");
        String manifestKey = export == null ? null : text(export, "manifestKey");
        if (export != null && (manifestKey == null || manifestKey.isEmpty())) {
            throw new IllegalArgumentException("manifestKey is required");
        }
        return new Copy(
                count(copy, "maxReadCapacityUnits", Long.MAX_VALUE),
                (int) count(copy, "segments", Copy.SEGMENTS_MAX),
                export == null ? null : new Export(matching(export, "bucket", BUCKET), manifestKey));
    }

    private static JsonObject object(JsonObject parent, String name) {
        return switch (parent.getValue(name)) {
            case null -> null;
            case JsonObject object -> object;
            default -> throw new IllegalArgumentException(name + " must be an object");
        };
    }

    private static String text(JsonObject object, String name) {
        return switch (object.getValue(name)) {
            case null -> null;
            case String text when text.length() <= TEXT_MAX_LENGTH -> text;
            default ->
                throw new IllegalArgumentException(
                        name + " must be a string of at most " + TEXT_MAX_LENGTH + " characters");
        };
    }

    private static String matching(JsonObject object, String name, Pattern pattern) {
        String text = text(object, name);
        if (text == null || !pattern.matcher(text).matches()) {
            throw new IllegalArgumentException(name + " must match " + pattern);
        }
        return text;
    }

    /** Returns 0 if the member is absent. */
    private static long count(JsonObject object, String name, long max) {
        Object value = object.getValue(name);
        long count = value instanceof Integer || value instanceof Long ? ((Number) value).longValue() : 0;
        if (value != null && (count < 1 || count > max)) {
            throw new IllegalArgumentException(name + " must be a whole number from 1 to " + max);
        }
        return count;
    }

    /** The catalogue and the status show the endpoint, so it must not contain credentials. Nor may the error. */
    private static String endpoint(JsonObject object, String name) {
        String text = text(object, name);
        if (text != null && !isEndpoint(text)) {
            throw new IllegalArgumentException(
                    name + " must be an http or https URL with a host, without user name, query and fragment");
        }
        return text;
    }

    private static boolean isEndpoint(String text) {
        try {
            URI url = new URI(text);
            return ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
                    && url.getHost() != null
                    && url.getUserInfo() == null
                    && url.getQuery() == null
                    && url.getFragment() == null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    /** Writes a declared migration as a value. */
    public static void write(JsonOutput out, MigrationSpec spec) {
        Source source = spec.source();
        out.beginObject()
                .name("source")
                .beginObject()
                .member("tableName", source.tableName())
                .member("region", source.region())
                .member("endpoint", source.endpoint())
                .member("streamsEndpoint", source.streamsEndpoint())
                .member("credentialsSecretName", source.credentialsSecretName())
                .endObject();
        if (!spec.copy().equals(Copy.DEFAULT)) {
            write(out.name("copy"), spec.copy());
        }
        if (spec.quietSeconds() > 0) {
            out.member("quietPeriodSeconds", spec.quietSeconds());
        }
        out.member("verification", spec.verification())
                .member("reverseReplication", spec.reverseReplication())
                .member("primary", spec.primary() == Primary.SOURCE ? "Source" : "Target")
                .endObject();
    }

    private static void write(JsonOutput out, Copy copy) {
        out.beginObject();
        if (copy.maxReadCapacityUnits() > 0) {
            out.member("maxReadCapacityUnits", copy.maxReadCapacityUnits());
        }
        if (copy.segments() > 0) {
            out.member("segments", copy.segments());
        }
        if (copy.export() != null) {
            out.name("export")
                    .beginObject()
                    .member("bucket", copy.export().bucket())
                    .member("manifestKey", copy.export().manifestKey())
                    .endObject();
        }
        out.endObject();
    }
}
