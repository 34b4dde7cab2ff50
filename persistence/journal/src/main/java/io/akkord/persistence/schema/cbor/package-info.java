/** The CBOR encoding of the journal's records. The schema and the codec of link messages import it. Safe for use by several threads. */
@NullMarked
package io.akkord.persistence.schema.cbor;

import org.jspecify.annotations.NullMarked;
