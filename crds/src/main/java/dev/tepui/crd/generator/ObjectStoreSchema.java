package dev.tepui.crd.generator;

import static dev.tepui.crd.generator.Rule.rule;
import static dev.tepui.crd.generator.SchemaPath.addRules;
import static dev.tepui.crd.generator.SchemaPath.at;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;

/** Adds validation rules for the object store of a StoragePool. */
final class ObjectStoreSchema {
    private static final String STORE = "spec.objectStore";
    private static final String S3 = STORE + ".s3";
    private static final String AZURE = STORE + ".azure";
    private static final String GCS = STORE + ".gcs";
    private static final String CLAIM = STORE + ".volumeClaim";

    private ObjectStoreSchema() {}

    static void refine(JSONSchemaProps root) {
        addRules(
                at(root, STORE),
                rule(
                        "[has(self.s3), has(self.azure), has(self.gcs), has(self.volumeClaim)].exists_one(set, set)",
                        "objectStore must specify exactly one of s3 and volumeClaim, or else azure or gcs"));
        for (String vendor : new String[] {AZURE, GCS}) {
            addRules(
                    at(root, vendor + ".endpoint"),
                    rule(
                            "self.matches('^https?://[^/?#@\\\\s]+(/[a-z0-9]*)?$')",
                            "endpoint must be an http or https URL without credentials or a query"));
        }
        addRules(
                at(root, S3 + ".bucket"),
                rule(
                        "self.matches('^[a-z0-9][a-z0-9.-]*[a-z0-9]$')",
                        "bucket must be a bucket name of 3 to 63 lower-case letters, digits, dots and hyphens,"
                                + " without s3:// or a path. Put the path in prefix"));
        addRules(
                at(root, S3 + ".endpoint"),
                rule(
                        "self.matches('^https?://[^/?#@\\\\s]+/?$')",
                        "endpoint must be an http or https URL with only a host and an optional port, such as"
                                + " https://minio.storage.svc:9000"));
        addRules(
                at(root, S3 + ".region"),
                rule("self.matches('^[A-Za-z0-9-]+$')", "region may contain only letters, digits and hyphens"));
        JSONSchemaProps location =
                at(root, STORE + ".allowedLocations").getItems().getSchema();
        location.setMaxLength(512L);
        addRules(
                location,
                rule(
                        "self.matches('^([*]|[A-Za-z0-9][A-Za-z0-9_.-]*(/[A-Za-z0-9_=-][A-Za-z0-9_=.-]*)*/?)$')",
                        "an allowed location must be bucket, bucket/folder or *. Names may contain only letters,"
                                + " digits, dots, hyphens and underscores, and folders also equals signs"));
        for (String prefix : new String[] {S3 + ".prefix", AZURE + ".prefix", GCS + ".prefix", CLAIM + ".prefix"}) {
            addRules(
                    at(root, prefix),
                    rule(
                            "self.matches('^[A-Za-z0-9_-][A-Za-z0-9_.-]*(/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*/?$')",
                            "prefix must consist of path segments separated by single slashes. A segment may contain"
                                    + " only letters, digits, dots, hyphens and underscores, and must not start with"
                                    + " a dot"));
        }
    }
}
