package dev.tepui.operator.desired;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.KeptState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * How the data of a resource was created. The pool stores it with a kept table or backup. A resource that asks for
 * other data, such as another restore, does not bring that one back.
 *
 * @param request the request that created the resource; null for a user's manifest
 * @param source the hash of the table's restore or migration source; null if it has none
 */
public record DeletionNote(String request, String source) {
    public static DeletionNote of(Table table) {
        TableSpec spec = table.getSpec();
        ObjectNode source = JsonNodeFactory.instance.objectNode();
        Optional.ofNullable(spec.restoreFrom).ifPresent(from -> source.putPOJO("restoreFrom", from));
        Optional.ofNullable(spec.migration)
                .map(Migration::source)
                .ifPresent(from -> source.put("region", from.region())
                        .put("endpoint", from.endpoint())
                        .put("tableName", from.tableName()));
        return new DeletionNote(Annotations.creationRequest(table), source.isEmpty() ? null : Sha256.of(json(source)));
    }

    public static DeletionNote of(Backup backup) {
        return new DeletionNote(Annotations.creationRequest(backup), null);
    }

    /** The stored form. */
    public String text() {
        return json(this);
    }

    /** Whether a resource with this note asks for nothing other than the kept data. */
    public boolean accepts(KeptState kept) {
        DeletionNote stored = kept.note() == null
                ? new DeletionNote(null, null)
                : AdminCodec.readResponse(kept.note().getBytes(StandardCharsets.UTF_8), DeletionNote.class);
        return (request == null || request.equals(stored.request)) && (source == null || source.equals(stored.source));
    }

    private static String json(Object value) {
        return new String(AdminCodec.write(value), StandardCharsets.UTF_8);
    }
}
