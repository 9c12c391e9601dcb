package dev.tepui.storage.api.operation;

import dev.tepui.storage.api.operation.legacy.LegacyProjection;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.expression.ProjectionParser;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import dev.tepui.storage.wire.shape.Validation;
import java.util.List;
import java.util.TreeSet;

/**
 * The attributes that a Query or Scan returns for each item.
 *
 * @param kind the request's Select, or the value that the rest of the request implies
 * @param projection the projection for SPECIFIC_ATTRIBUTES, otherwise null
 */
public record Selection(Kind kind, Projection projection) {
    /** DynamoDB's Select. */
    public enum Kind {
        /** Whole items. */
        ALL_ATTRIBUTES,
        /** The attributes that the index projects. */
        ALL_PROJECTED_ATTRIBUTES,
        /** Some attributes, or parts of them. */
        SPECIFIC_ATTRIBUTES,
        /** Only the number of items. */
        COUNT
    }

    /** The request's ProjectionExpression or AttributesToGet; null when it has none. */
    public static Projection projection(Structure request, Substitutions substitutions) {
        String expression = request.string("ProjectionExpression");
        return expression == null ? LegacyProjection.of(request) : ProjectionParser.parse(expression, substitutions);
    }

    /** An invalid Select is reported here, after all expression errors. */
    private static void checkSelect(Structure request) {
        String problem = request.problem(request.shape().require("Select"));
        if (problem != null) {
            throw ApiError.validation(Validation.ONE_ERROR + problem);
        }
    }

    /** {@code projection} is the request's ProjectionExpression or AttributesToGet, null when it has none. */
    public static Selection of(Structure request, Projection projection) {
        boolean ofIndex = request.has("IndexName");
        checkSelect(request);
        String select = request.string("Select");
        if (select == null) {
            Kind whole = ofIndex ? Kind.ALL_PROJECTED_ATTRIBUTES : Kind.ALL_ATTRIBUTES;
            return new Selection(projection == null ? whole : Kind.SPECIFIC_ATTRIBUTES, projection);
        }
        Kind kind = Kind.valueOf(select);
        if (projection != null && kind != Kind.SPECIFIC_ATTRIBUTES) {
            String parameter = request.has("ProjectionExpression") ? "ProjectionExpression" : "AttributesToGet";
            throw ApiError.validation(Validation.ONE_ERROR + "Cannot specify the " + parameter
                    + " when choosing to get " + (kind == Kind.COUNT ? "only the Count" : select));
        }
        if (projection == null && kind == Kind.SPECIFIC_ATTRIBUTES) {
            throw ApiError.validation(Validation.ONE_ERROR + "Must specify the AttributesToGet or ProjectionExpression "
                    + "when choosing to get SPECIFIC_ATTRIBUTES");
        }
        if (kind == Kind.ALL_PROJECTED_ATTRIBUTES && !ofIndex) {
            throw ApiError.validation("ALL_PROJECTED_ATTRIBUTES can be used only when Querying using an IndexName");
        }
        return new Selection(kind, projection);
    }

    /** The selected paths; empty if there is no projection. */
    public List<Operand.Path> paths() {
        return projection == null ? List.of() : projection.paths();
    }

    /**
     * Rejects attributes that a global secondary index does not project, because it cannot fetch them from the table.
     */
    public void checkWithin(IndexAccess index) {
        if (index.kind() != IndexAccess.Kind.GLOBAL || isWithin(index)) {
            return;
        }
        if (kind == Kind.ALL_ATTRIBUTES) {
            throw ApiError.invalidParameter("Select type ALL_ATTRIBUTES is not supported for global secondary index "
                    + index.name() + " because its projection type is not ALL");
        }
        TreeSet<String> missing = new TreeSet<>();
        for (Operand.Path path : paths()) {
            if (!index.projects(path.attribute())) {
                missing.add(path.attribute());
            }
        }
        throw ApiError.invalidParameter("Global secondary index " + index.name() + " does not project " + missing);
    }

    /** Whether the index projects everything that is selected. */
    public boolean isWithin(IndexAccess index) {
        return switch (kind) {
            case ALL_ATTRIBUTES -> index.projectsAll();
            case ALL_PROJECTED_ATTRIBUTES, COUNT -> true;
            case SPECIFIC_ATTRIBUTES ->
                paths().stream().map(Operand.Path::attribute).allMatch(index::projects);
        };
    }
}
