/** Checkpoints, arrays and images in the buckets of a real S3 server. */
package io.akkord.samples.bucket;
