package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget.Activity;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.concurrent.CompletionStage;

/** DescribeScalingActivities: lists recent scaling activities and their causes, latest first. */
final class DescribeScalingActivities implements Operation {
    /** Source: the API reference. */
    private static final int PAGE_MAX = 50;

    private record Found(ScalableDimension of, Activity activity) {
        /** Later activities sort first. All keys have the same number of digits. */
        String key() {
            return Long.MAX_VALUE - activity.startMillis() + " " + activity.id();
        }
    }

    private final Targets targets;

    DescribeScalingActivities(Targets targets) {
        this.targets = targets;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Filter filter = Filter.ofResource(call);
        return targets.latest().thenApply(catalogue -> {
            Page<Found> page = Page.of(
                    call.request(),
                    PAGE_MAX,
                    filter.in(catalogue)
                            .flatMap(target ->
                                    target.activities().stream().map(activity -> new Found(target.of(), activity))),
                    Found::key);
            return out -> page.write(out, "ScalingActivities", found -> write(out, found.of(), found.activity()));
        });
    }

    private static void write(JsonOutput out, ScalableDimension of, Activity activity) {
        out.beginObject().member("ActivityId", activity.id());
        TargetName.write(out, of)
                .member("Description", activity.description())
                .member("Cause", activity.cause())
                .name("StartTime")
                .epochSeconds(activity.startMillis())
                .name("EndTime")
                .epochSeconds(activity.endMillis())
                .member("StatusCode", activity.successful() ? "Successful" : "Failed")
                .member("StatusMessage", Account.withLocalNames(activity.statusMessage()))
                .endObject();
    }
}
