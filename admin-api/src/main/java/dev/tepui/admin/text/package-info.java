/** Keeps users' text from being interpreted in what the members, the operator and the plugin write. */
package dev.tepui.admin.text;
