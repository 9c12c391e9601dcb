/**
 * Background tasks, such as deliveries, jobs and maintenance. Depends only on the pool layer and the layers below it.
 */
package dev.tepui.storage.background;
