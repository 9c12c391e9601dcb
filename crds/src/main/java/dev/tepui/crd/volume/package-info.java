/** What the volumes of a pool record about it, so that they can be reattached without its StoragePool. Pure. */
package dev.tepui.crd.volume;
