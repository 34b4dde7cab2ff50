/**
 * Integrates Akkord with Spring Boot 3 and 4. Applications do not import this package. They inject the thread-safe
 * {@link io.akkord.api.Session} bean instead.
 */
@NullMarked
package io.akkord.spring;

import org.jspecify.annotations.NullMarked;
