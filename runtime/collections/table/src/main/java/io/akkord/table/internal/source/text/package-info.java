/** What CSV and JSON have in common: encodings, sampling, cutting, and naming a bad row. For sources only; records are for any thread. */
package io.akkord.table.internal.source.text;
