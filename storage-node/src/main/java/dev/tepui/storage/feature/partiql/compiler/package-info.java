/** Parses DynamoDB's PartiQL dialect and compiles statements to conditions, updates and projections. Pure. */
package dev.tepui.storage.feature.partiql.compiler;
