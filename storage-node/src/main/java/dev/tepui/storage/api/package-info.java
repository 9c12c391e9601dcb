/**
 * The client-facing layer: HTTP, access control and the operations on tables and items. Depends on the pool layer and
 * the layers below it.
 */
package dev.tepui.storage.api;
