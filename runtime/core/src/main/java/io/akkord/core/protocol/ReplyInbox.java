package io.akkord.core.protocol;

/** An address that takes any number of replies until it is closed. */
public record ReplyInbox(Recipient<ClientReply> address, Runnable close) {}
