/**
 * Views of sessions, which pass a pool, a priority, a weight or a transaction on to requests. They are not API. A view is
 * safe for the same threads as its session.
 */
@NullMarked
package io.akkord.api.internal.view;

import org.jspecify.annotations.NullMarked;
