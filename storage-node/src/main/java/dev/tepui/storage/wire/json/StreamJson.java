package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;

/** Reads and writes the member StreamSpecification. */
public final class StreamJson {
    private StreamJson() {}

    /** Returns the stream settings of a CreateTable request; null if unspecified. */
    static StreamSpecification ofNewTable(Structure request) {
        return read(
                request,
                "Table is being created with a stream enabled, UpdateViewType is required",
                "Table is being created with a stream disabled, UpdateViewType should not be specified");
    }

    /** Returns the stream settings of an UpdateTable request; null if unspecified. */
    static StreamSpecification ofUpdate(Structure request) {
        return read(
                request,
                "If stream is being enabled then UpdateViewType is required",
                "If stream is being disabled, then UpdateViewType must not be specified");
    }

    private static StreamSpecification read(Structure request, String viewTypeMissing, String viewTypeSuperfluous) {
        Structure specification = request.structure("StreamSpecification");
        if (specification == null) {
            return null;
        }
        String viewType = specification.string("StreamViewType");
        boolean enabled = specification.isTrue("StreamEnabled");
        if (enabled && viewType == null) {
            throw ApiError.invalidParameter(viewTypeMissing);
        }
        if (!enabled && viewType != null) {
            throw ApiError.invalidParameter(viewTypeSuperfluous);
        }
        return enabled ? new StreamSpecification(ViewType.valueOf(viewType)) : StreamSpecification.DISABLED;
    }

    /** Writes the member, unless the specification is null. */
    public static void write(JsonOutput out, StreamSpecification specificationOrNull) {
        if (specificationOrNull == null) {
            return;
        }
        out.name("StreamSpecification").beginObject().member("StreamEnabled", specificationOrNull.enabled());
        if (specificationOrNull.enabled()) {
            out.member("StreamViewType", specificationOrNull.viewType().name());
        }
        out.endObject();
    }
}
