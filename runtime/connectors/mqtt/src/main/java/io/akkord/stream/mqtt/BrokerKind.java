package io.akkord.stream.mqtt;

/** What a gap in a broker's packet ids means. The log stores the ordinals. */
enum BrokerKind {
    /** It has not told its name, which Mosquitto does not either if an ACL hides it. A gap may be a loss. */
    UNKNOWN,
    /** It numbers the packets of a session consecutively, including those that it drops. A gap is a loss. */
    MOSQUITTO,
    /** It may choose any free number, so a gap means nothing. */
    OTHER;

    static BrokerKind of(boolean isMosquitto) {
        return isMosquitto ? MOSQUITTO : OTHER;
    }

    BrokerKind orElse(BrokerKind fallback) {
        return this == UNKNOWN ? fallback : this;
    }
}
