package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One page of a list that is ordered by key, so that elements can safely be added or removed between pages.
 *
 * @param next the token for the next page; null on the last page
 */
record Page<T>(List<T> elements, String next) {
    /**
     * The page that a request asks for.
     *
     * @param most the maximum page size
     */
    static <T> Page<T> of(Structure request, int most, Stream<T> all, Function<T, String> key) {
        String list = request.shape().name() + " ";
        String after = keyIn(request.string("NextToken"), list);
        Long wanted = request.number("MaxResults");
        int size = wanted == null ? most : Math.clamp(wanted, 1, most);
        List<T> rest = all.filter(element -> key.apply(element).compareTo(after) > 0)
                .sorted(Comparator.comparing(key))
                .limit(size + 1L)
                .toList();
        return rest.size() <= size
                ? new Page<>(rest, null)
                : new Page<>(rest.subList(0, size), token(list + key.apply(rest.get(size - 1))));
    }

    /** A token contains the name of the list and the last key of its page. */
    private static String token(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String keyIn(String tokenOrNull, String list) {
        if (tokenOrNull == null) {
            return "";
        }
        try {
            String text = new String(Base64.getUrlDecoder().decode(tokenOrNull), StandardCharsets.UTF_8);
            if (text.startsWith(list)) {
                return text.substring(list.length());
            }
        } catch (IllegalArgumentException garbage) {
            throw invalid();
        }
        throw invalid();
    }

    private static ApiError invalid() {
        return ApiError.of(ApiError.Type.INVALID_NEXT_TOKEN, "The NextToken value is not valid");
    }

    /** Writes this page as a response. */
    void write(JsonOutput out, String member, Consumer<T> element) {
        out.beginObject().name(member).beginArray();
        elements.forEach(element);
        out.endArray().member("NextToken", next).endObject();
    }
}
