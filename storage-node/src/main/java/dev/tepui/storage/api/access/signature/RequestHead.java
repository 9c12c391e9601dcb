package dev.tepui.storage.api.access.signature;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** The request line and headers of an HTTP request. Each character represents one received byte. Not thread-safe. */
public final class RequestHead {
    private static final int USUAL_HEADERS = 16;

    private final String method;
    private final String target;
    private final Map<String, String> byLowerCaseName = HashMap.newHashMap(USUAL_HEADERS);
    private final List<String> repeatedNames = new ArrayList<>();
    private OptionalLong arrivedMillis = OptionalLong.empty();
    private boolean isSecure;

    /**
     * Creates a head without headers.
     *
     * @param target the path and query, as in the request line
     */
    public RequestHead(String method, String target) {
        this.method = method;
        this.target = target;
    }

    /** Adds a header. Call in order of arrival. */
    public RequestHead add(String name, String value) {
        String key = name.toLowerCase(Locale.ROOT);
        String earlier = byLowerCaseName.put(key, value);
        if (earlier != null) {
            byLowerCaseName.put(key, earlier + "," + value);
            repeatedNames.add(name);
        }
        return this;
    }

    /** Records the arrival time of a head that is verified later and repeatedly, instead of on arrival. */
    public RequestHead arrived(long epochMillis) {
        arrivedMillis = OptionalLong.of(epochMillis);
        return this;
    }

    /** The arrival time in epoch milliseconds; empty if the head has just arrived. */
    public OptionalLong arrivedMillis() {
        return arrivedMillis;
    }

    /** Records whether the request has come from the client to this member over TLS. */
    public RequestHead secure(boolean hasTls) {
        isSecure = hasTls;
        return this;
    }

    public boolean isSecure() {
        return isSecure;
    }

    /** Such as {@code POST}. */
    public String method() {
        return method;
    }

    /** The path without the query. */
    public String path() {
        int query = target.indexOf('?');
        return query < 0 ? target : target.substring(0, query);
    }

    /** The query after the question mark, still encoded; empty if there is none. */
    public String query() {
        int query = target.indexOf('?');
        return query < 0 ? "" : target.substring(query + 1);
    }

    /** The value of a header, with repeated headers joined by commas; null if it is missing. */
    public String header(String lowerCaseName) {
        return byLowerCaseName.get(lowerCaseName);
    }

    /** The names of the headers that repeat an earlier one, as they were spelled. */
    public List<String> repeatedNames() {
        return repeatedNames;
    }

    /** Omits the headers, some of which are secret. */
    @Override
    public String toString() {
        return method + " " + path();
    }
}
