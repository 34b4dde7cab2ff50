/** Values while they are encoded: on their way to another node, in files, and cut into parts. Safe for use by several threads. */
package io.akkord.execution.value.encoded;
