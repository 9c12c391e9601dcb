package dev.tepui.storage.api.operation.transaction;

import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Digests;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.security.MessageDigest;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Computes the SHA-256 of a part of a request, to detect whether two requests are identical. The digest is independent
 * of the order of members and map entries. It is stored on disk with client request tokens: never change the algorithm.
 */
public final class RequestDigest {
    /** Numbers are digested with all their zeros, so the input can be ten times as large as the request. */
    private static final int BUFFERED_MAX_BYTES = 8 * 1024;

    private final BinaryWriter out = new BinaryWriter(512);
    private final MessageDigest sha256 = Digests.sha256();

    private RequestDigest() {}

    /** The digest of a list of structures. */
    public static Bytes of(List<Structure> structures) {
        RequestDigest digest = new RequestDigest();
        digest.put(structures);
        digest.flush();
        return new Bytes(digest.sha256.digest());
    }

    private void flush() {
        sha256.update(out.buffer(), 0, out.size());
        out.clear();
    }

    private void put(Object value) {
        if (out.size() > BUFFERED_MAX_BYTES) {
            flush();
        }
        switch (value) {
            case Structure structure -> {
                Map<String, Object> members = new TreeMap<>();
                for (Iterator<Shape.Member> present = structure.present(); present.hasNext(); ) {
                    Shape.Member member = present.next();
                    members.put(member.name(), structure.get(member));
                }
                put(members);
            }
            case Map<?, ?> map -> {
                out.putByte('{').putVarint(map.size());
                new TreeMap<>(map).forEach((name, of) -> {
                    out.putString((String) name);
                    put(of);
                });
            }
            case List<?> list -> {
                out.putByte('[').putList(list, this::put);
            }
            case AttributeValue attribute -> put(attribute);
            case Bytes bytes -> out.putByte('b').putBytes(bytes.array());
            default -> out.putByte('s').putString(value.toString());
        }
    }

    private void put(AttributeValue value) {
        out.putString(value.typeName());
        switch (value) {
            case AttributeValue.S(var text) -> out.putString(text);
            case AttributeValue.N(var number) -> out.putString(Numbers.text(number));
            case AttributeValue.B(var bytes) -> out.putBytes(bytes.array());
            case AttributeValue.SS(var values) -> put(values);
            case AttributeValue.NS(var values) ->
                put(values.stream().map(Numbers::text).toList());
            case AttributeValue.BS(var values) -> put(values);
            case AttributeValue.M(var values) -> put(values);
            case AttributeValue.L(var values) -> put(values);
            case AttributeValue.Bool(var bool) -> out.putBoolean(bool);
            case AttributeValue.Null() -> {}
        }
    }
}
