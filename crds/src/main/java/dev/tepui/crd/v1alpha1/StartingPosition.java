package dev.tepui.crd.v1alpha1;

/** The first change that a new stream sink delivers. */
public enum StartingPosition {
    LATEST,
    TRIM_HORIZON
}
