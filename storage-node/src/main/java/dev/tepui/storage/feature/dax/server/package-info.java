/** Serves DynamoDB Accelerator (DAX) clients in their binary protocol. */
package dev.tepui.storage.feature.dax.server;
