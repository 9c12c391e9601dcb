/** Autoscaling of provisioned capacity. Start with {@link ScalingFeature}. */
package dev.tepui.storage.feature.scaling;
