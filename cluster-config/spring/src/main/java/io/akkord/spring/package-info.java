/**
 * Akkord in Spring Boot 3 and 4. Applications import nothing from here: they ask for a bean of {@link io.akkord.api.Session}, which
 * any thread may use.
 */
@NullMarked
package io.akkord.spring;

import org.jspecify.annotations.NullMarked;
