/**
 * Objects of the application, such as Spring beans, whose methods are operations, and the gate that holds tasks back while the
 * application is not up. For sessions and workers. All types are safe for use by several threads.
 */
@NullMarked
package io.akkord.execution.instance;

import org.jspecify.annotations.NullMarked;
