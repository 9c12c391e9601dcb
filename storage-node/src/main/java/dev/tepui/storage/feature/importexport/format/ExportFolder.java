package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.item.Digests;
import java.math.BigInteger;

/**
 * The object names of an export, in DynamoDB's layout.
 *
 * <pre>
 * &lt;prefix&gt;/AWSDynamoDB/&lt;export&gt;/_started                 empty
 * &lt;prefix&gt;/AWSDynamoDB/&lt;export&gt;/manifest-files.json       a line for each data file; .md5: its checksum
 * &lt;prefix&gt;/AWSDynamoDB/&lt;export&gt;/manifest-summary.json     written last; .md5: its checksum
 * &lt;prefix&gt;/AWSDynamoDB/&lt;export&gt;/data/                     items
 * &lt;prefix&gt;/AWSDynamoDB/data/                              changes of all exports
 * </pre>
 *
 * @param prefix may be null or empty
 * @param export the last part of the export's ARN
 * @param ofChanges whether the export is incremental
 */
public record ExportFolder(String prefix, String export, boolean ofChanges) {
    private static final String BASE_32 = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int NAME_LENGTH = 26;

    private String root() {
        String folder = prefix == null ? "" : prefix.replaceAll("/+$", "");
        return (folder.isEmpty() ? "" : folder + "/") + "AWSDynamoDB/";
    }

    /** Returns the name of the start marker, which the first part writes to verify that the bucket is writable. */
    public String started() {
        return root() + export + "/_started";
    }

    /** Returns the name of the manifest that lists the data files. */
    public String files() {
        return root() + export + "/manifest-files.json";
    }

    /** Returns the name of the summary manifest. The export is incomplete until it exists. */
    public String summary() {
        return root() + export + "/manifest-summary.json";
    }

    /** Returns the name of a manifest's checksum file. */
    public static String checksumOf(String manifest) {
        return manifest.replaceAll("json$", "md5");
    }

    /**
     * Returns the name of a data file. The name is derived from the content, so rewriting a part of an export is
     * idempotent.
     *
     * @param part the part of the export and the file's number in it
     * @param extension the extension without the leading dot
     */
    String data(String part, byte[] content, String extension) {
        byte[] name = Digests.sha256(export + "/" + part, content);
        BigInteger number = new BigInteger(1, name);
        StringBuilder letters = new StringBuilder(NAME_LENGTH);
        for (int i = 0; i < NAME_LENGTH; i++) {
            letters.append(BASE_32.charAt(number.shiftRight(5 * i).intValue() & 31));
        }
        return root() + (ofChanges ? "" : export + "/") + "data/" + letters + "." + extension;
    }
}
