/** Reads and writes the files of bags, through the guarded storage. For this module, in the thread of one task. */
package io.akkord.bag.internal.file;
