/** Defines the attributes that only the runtime reads, and stores attributes as bytes. All classes are stateless. */
package io.akkord.core.attribute;
