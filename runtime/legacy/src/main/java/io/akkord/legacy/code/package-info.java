/** Links the uploaded code of stored graphs with today's API. */
@NullMarked
package io.akkord.legacy.code;

import org.jspecify.annotations.NullMarked;
