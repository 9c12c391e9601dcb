package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.wire.error.ApiError;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;

/**
 * A page of a list of jobs, newest first.
 *
 * @param nextToken the start of the next page; null on the last page
 */
public record JobPage(List<Job> jobs, String nextToken) {
    /** Source: the API reference. */
    private static final int MOST = 25;

    /** The length of a token, which is the allowed minimum. Source: the API model. */
    private static final int TOKEN_LENGTH = 112;

    /**
     * The page that a request asks for.
     *
     * @param kind "export", "import" or "bulk"; a token of one kind is invalid for the others
     */
    public static JobPage of(
            Catalogue catalogue, String kind, Long mostOrNull, String tokenOrNull, Predicate<Job> wanted) {
        int most = mostOrNull == null ? MOST : mostOrNull.intValue();
        String before = tokenOrNull == null ? null : read(tokenOrNull, kind);
        List<Job> found = catalogue.jobs().values().stream()
                .filter(job -> before == null || job.id().compareTo(before) < 0)
                .filter(wanted)
                .sorted(Collections.reverseOrder((one, other) -> one.id().compareTo(other.id())))
                .limit(most + 1L)
                .toList();
        List<Job> page = found.subList(0, Math.min(most, found.size()));
        return new JobPage(
                page, page.size() < found.size() ? token(kind, page.getLast().id()) : null);
    }

    private static String token(String kind, String id) {
        String text = HexFormat.of().formatHex((kind + " " + id).getBytes(StandardCharsets.US_ASCII));
        return text + "0".repeat(TOKEN_LENGTH - text.length());
    }

    private static String read(String token, String kind) {
        String text = token.length() == TOKEN_LENGTH && token.matches("[0-9a-f]+")
                ? new String(HexFormat.of().parseHex(token), StandardCharsets.US_ASCII).replace("\0", "")
                : "";
        if (!text.startsWith(kind + " ")
                || !token(kind, text.substring(kind.length() + 1)).equals(token)) {
            throw ApiError.validation("Invalid Request: Provided nextToken is invalid: " + token);
        }
        return text.substring(kind.length() + 1);
    }
}
