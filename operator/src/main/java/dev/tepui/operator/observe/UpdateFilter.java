package dev.tepui.operator.observe;

import dev.tepui.operator.naming.Annotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnUpdateFilter;
import java.util.Objects;

/**
 * Selects the resource updates that trigger a reconcile: changes of the spec, the finalizers, the deletion timestamp,
 * and the annotations that control the operator. Status updates, most of which the operator writes itself, are ignored.
 */
public final class UpdateFilter implements OnUpdateFilter<HasMetadata> {
    @Override
    public boolean accept(HasMetadata now, HasMetadata before) {
        ObjectMeta current = now.getMetadata();
        ObjectMeta previous = before.getMetadata();
        return !Objects.equals(current.getGeneration(), previous.getGeneration())
                || !Objects.equals(current.getFinalizers(), previous.getFinalizers())
                || !Objects.equals(current.getDeletionTimestamp(), previous.getDeletionTimestamp())
                || !Annotations.ofOperator(now).equals(Annotations.ofOperator(before));
    }
}
