/** Translates the expression trees of DAX clients to DynamoDB's expression language. Pure. */
package dev.tepui.storage.feature.dax.expression;
