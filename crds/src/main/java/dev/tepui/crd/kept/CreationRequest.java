package dev.tepui.crd.kept;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;

/** Marks a Table or Backup that a command has requested, and that must not get the data of a deleted one. */
public final class CreationRequest {
    /**
     * The annotation, whose value identifies the request. A resource with it brings back only what was deleted with the
     * same value, so that the deletion of an exported manifest can be undone too.
     */
    public static final String ANNOTATION = "tepui.dev/created-by-request";

    private CreationRequest() {}

    /** Annotates a new resource. */
    public static void mark(HasMetadata resource, Instant now) {
        resource.setMetadata(new ObjectMetaBuilder(resource.getMetadata())
                .addToAnnotations(ANNOTATION, now.toString())
                .build());
    }
}
