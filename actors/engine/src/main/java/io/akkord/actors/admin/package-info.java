/**
 * What nodes tell operators of themselves, of their graphs and of their journal. Nothing here changes anything. Each class says
 * which thread may enter it.
 */
@NullMarked
package io.akkord.actors.admin;

import org.jspecify.annotations.NullMarked;
