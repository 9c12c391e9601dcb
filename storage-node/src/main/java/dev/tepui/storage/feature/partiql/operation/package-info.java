/** The PartiQL operations. They run compiled statements as the equivalent item, query and transaction operations. */
package dev.tepui.storage.feature.partiql.operation;
