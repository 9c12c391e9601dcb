/** The cache behind the DAX ports. It stores encoded responses, and does not depend on their protocol. */
package dev.tepui.storage.feature.dax.cache;
