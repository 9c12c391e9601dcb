package dev.tepui.storage.model.table;

import java.util.regex.Pattern;

/** Shortens the URLs in messages. Webhooks and signed URLs have their secret in the path, query or user. Pure. */
public final class Urls {
    /** The rest of a URL ends before the punctuation of the sentence around it. */
    private static final Pattern URL =
            Pattern.compile("(?i)\\b(https?://)(?:[^\\s\"/?#]*@)?([^\\s\"/?#]*)(?:[/?#](?:[^\\s\"]*[^\\s\".,:;)'])?)?");

    private Urls() {}

    /** Keeps only the scheme, host and port of each HTTP URL in a text. */
    public static String withoutSecrets(String text) {
        return text.contains("://") ? URL.matcher(text).replaceAll("$1$2") : text;
    }
}
