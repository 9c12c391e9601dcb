package dev.tepui.storage.api.operation;

import dev.tepui.storage.api.operation.legacy.LegacyProjection;
import dev.tepui.storage.model.encoding.AttributeSelection;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;

/**
 * The parameters of a read by key, other than the keys.
 *
 * @param projection null for whole items
 * @param projected the attributes in which its paths begin
 */
public record ReadOptions(Projection projection, boolean consistent, AttributeSelection projected) {
    public ReadOptions(Projection projection, boolean consistent) {
        this(projection, consistent, projection == null ? null : AttributeSelection.ofPaths(projection.paths()));
    }

    public static ReadOptions of(Structure request) {
        Projection older = LegacyProjection.of(request);
        Projection projection = ExpressionParameters.OF_READ.read(request).projection();
        return new ReadOptions(projection == null ? older : projection, request.isTrue("ConsistentRead"));
    }

    /** Rejects a nested path into a key attribute. */
    public void checkPaths(TableAccess table) {
        if (projection != null) {
            Paths.checkKeysAreScalars(projection.paths(), table::keyRole);
        }
    }

    /** Whether the projection selects nothing of an item. */
    public boolean selectsNothing(Bytes item) {
        return projection != null
                && projection.applyTo(projected.decode(item.array())).isEmpty();
    }

    /** Writes the requested attributes of an item as an object. A whole item is written directly from its bytes. */
    public void write(JsonOutput out, Bytes item) {
        if (projection == null) {
            out.item(item);
        } else {
            out.item(item, projected, projection);
        }
    }

    /** The read units for an item, always based on its full size. Null means that the item does not exist. */
    public double units(Bytes item) {
        return Capacity.readUnits(item == null ? 0 : ItemCodec.sizeBytes(item.array()), consistent);
    }
}
