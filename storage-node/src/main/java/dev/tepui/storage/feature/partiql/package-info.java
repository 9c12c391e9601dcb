/** PartiQL. Start with {@link PartiQlFeature}. */
package dev.tepui.storage.feature.partiql;
