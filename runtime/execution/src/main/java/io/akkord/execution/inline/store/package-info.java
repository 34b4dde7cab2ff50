/**
 * The journal, the catalogue and the arbiter of an inline cluster. They are used only under the lock of the cluster's
 * event loop.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.inline.store;
