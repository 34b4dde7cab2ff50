/**
 * Views of sessions, which pass a pool, a priority and a weight on to new graphs. They are not API. A view is safe for the
 * same threads as its session.
 */
@NullMarked
package io.akkord.api.internal.view;

import org.jspecify.annotations.NullMarked;
