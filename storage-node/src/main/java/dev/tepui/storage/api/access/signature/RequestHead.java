package dev.tepui.storage.api.access.signature;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The request line and headers of an HTTP request. Each character represents one received byte. One is created per
 * request, so headers are stored unprocessed and found by linear search. Not thread-safe.
 */
public final class RequestHead {
    private static final int USUAL_HEADERS = 16;

    private final String method;
    private final String target;
    private final List<String> names = new ArrayList<>(USUAL_HEADERS);
    private final List<String> values = new ArrayList<>(USUAL_HEADERS);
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
        names.add(name);
        values.add(value);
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
    public String header(String name) {
        String found = null;
        for (int i = 0; i < names.size(); i++) {
            if (names.get(i).equalsIgnoreCase(name)) {
                found = found == null ? values.get(i) : found + "," + values.get(i);
            }
        }
        return found;
    }

    /** The names of all headers, one per occurrence. */
    public List<String> names() {
        return names;
    }

    /** Omits the headers, some of which are secret. */
    @Override
    public String toString() {
        return method + " " + path();
    }
}
