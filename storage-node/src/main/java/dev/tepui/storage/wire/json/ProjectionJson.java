package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/** Reads and writes the member Projection of a secondary index. */
final class ProjectionJson {
    private static final String MEMBER = "Projection";

    private ProjectionJson() {}

    static Projection read(Structure index) {
        Structure projection = index.structure(MEMBER);
        String type = projection.string("ProjectionType");
        List<String> attributes = projection.stringList("NonKeyAttributes");
        if (type == null) {
            throw ApiError.invalidParameter("Unknown ProjectionType: null");
        }
        ProjectionType known = ProjectionType.valueOf(type);
        if (known != ProjectionType.INCLUDE && !attributes.isEmpty()) {
            throw ApiError.invalidParameter("ProjectionType is " + type + ", but NonKeyAttributes is specified");
        }
        if (known == ProjectionType.INCLUDE && attributes.isEmpty()) {
            throw ApiError.invalidParameter("ProjectionType is INCLUDE, but NonKeyAttributes is not specified");
        }
        KeysJson.firstDuplicate(attributes).ifPresent(name -> {
            throw ApiError.invalidParameter("Duplicate element in NonKeyAttributes: " + name);
        });
        return new Projection(known, attributes);
    }

    static void write(JsonOutput out, Projection projection) {
        out.name(MEMBER)
                .beginObject()
                .member("ProjectionType", projection.type().name());
        if (!projection.nonKeyAttributes().isEmpty()) {
            out.name("NonKeyAttributes").beginArray();
            projection.nonKeyAttributes().forEach(out::string);
            out.endArray();
        }
        out.endObject();
    }
}
