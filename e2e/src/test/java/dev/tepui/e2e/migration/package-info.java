/** Tests live migration between two real pools. A proxy makes the source behave as DynamoDB does. */
package dev.tepui.e2e.migration;
