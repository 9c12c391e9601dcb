/**
 * Shares a member between tables, and between clients and background work. Start with
 * {@link dev.tepui.storage.pool.request.admission.Admission}.
 */
package dev.tepui.storage.pool.request.admission;
