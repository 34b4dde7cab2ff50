/** Files by URL. For any module and any thread. */
package io.akkord.storage;
