/** Files on web servers, and requests by HTTP. For this module; any thread. */
package io.akkord.storage.internal.web;
