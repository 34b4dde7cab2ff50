/** JSON as tables, bags and streams read it. Mappers and factories are safe for any thread; a parser belongs to one. */
package io.akkord.formats.json;
