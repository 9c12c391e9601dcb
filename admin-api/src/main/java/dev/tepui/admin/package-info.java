/**
 * The JSON bodies of the admin API, which members and the operator share. Both may be of different releases, so a
 * component is never renamed or removed, and a new one must be optional.
 */
package dev.tepui.admin;
