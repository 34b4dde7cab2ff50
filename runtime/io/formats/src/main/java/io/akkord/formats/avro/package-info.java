/** Avro's object container files, for tables and bags. Only this package needs the Avro library. A reader belongs to one thread. */
package io.akkord.formats.avro;
