/** The DAX encoding of keys, items and attribute values. Pure. */
package dev.tepui.storage.feature.dax.value;
