/** Stores of objects, through OpenDAL. For this module; any thread. */
package io.akkord.storage.internal.bucket;
