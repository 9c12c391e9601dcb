package dev.tepui.storage.feature.undo;

import dev.tepui.storage.api.operation.ExpressionParameters;
import dev.tepui.storage.api.operation.Filter;
import dev.tepui.storage.feature.backup.file.NetChange;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionParser;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The parsed request of a {@link ChangeJob}. Pure.
 *
 * @param key the only item of interest; null for all
 * @param filter selects the items to undo
 */
record ChangeRequest(ChangeJob.Kind kind, Map<String, AttributeValue> key, Filter filter) {
    static final String INSPECT = "InspectChanges";
    static final String UNDO = "UndoChanges";

    private static final String FILTER = "FilterExpression";
    private static final ExpressionParameters PARAMETERS =
            new ExpressionParameters(List.of(FILTER), List.of(FILTER), List.of());

    static ChangeRequest ofInspection(Structure request) {
        Map<String, AttributeValue> key = attributes(request, "Key");
        return new ChangeRequest(
                key == null ? ChangeJob.Kind.SUMMARY : ChangeJob.Kind.VERSIONS, key, Filter.of(null, FILTER));
    }

    static ChangeRequest ofUndo(Structure request) {
        PARAMETERS.checkCombination(request);
        Substitutions substitutions = new Substitutions(
                request.strings("ExpressionAttributeNames"), attributes(request, "ExpressionAttributeValues"));
        String expression = request.string(FILTER);
        Condition condition = expression == null ? null : ConditionParser.parse(FILTER, expression, substitutions);
        substitutions.checkAllUsed();
        return new ChangeRequest(
                request.isTrue("DryRun") ? ChangeJob.Kind.DRY_RUN : ChangeJob.Kind.UNDO,
                null,
                Filter.of(condition, FILTER));
    }

    /** Parses the request that a job has stored. */
    static ChangeRequest of(ChangeJob job, ApiModel model) {
        boolean isInspection = isInspection(job.kind());
        Structure request = RequestReader.read(
                model.input(isInspection ? INSPECT : UNDO), job.request().getBytes(StandardCharsets.UTF_8));
        return isInspection ? ofInspection(request) : ofUndo(request);
    }

    static boolean isInspection(ChangeJob.Kind kind) {
        return kind == ChangeJob.Kind.SUMMARY || kind == ChangeJob.Kind.VERSIONS;
    }

    private static Map<String, AttributeValue> attributes(Structure request, String member) {
        return RequestReader.attributes(request, request.shape().require(member));
    }

    /** Whether an undo concerns an item. As in an export, the filter sees the new version unless there is none. */
    boolean selects(NetChange change) {
        return !Objects.equals(change.before(), change.after())
                && filter.passes(change.after() == null ? change.before() : change.after());
    }
}
