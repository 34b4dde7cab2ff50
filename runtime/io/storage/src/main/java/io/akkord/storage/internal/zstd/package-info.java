/** The two decoders of zstd, of which the native one is optional. */
package io.akkord.storage.internal.zstd;
