/** What all event-sourced actors need beside Akka Persistence. Each instance is for the thread of its actor. */
package io.akkord.actors.entity;
