package io.akkord.actors.gateway;

import io.akkord.actors.protocol.CatalogueReply;
import io.akkord.actors.protocol.ClientReply;
import io.akkord.actors.protocol.GatewayCommand;
import java.util.stream.Stream;

/** Cuts a page out of the catalogue's ids. */
final class IdPage {
    /** So many supervisors are then asked, and perhaps started, at a time. */
    private static final int SIZE = 32;

    private IdPage() {}

    static ClientReply of(CatalogueReply reply, GatewayCommand.ListIds wanted) {
        if (reply instanceof CatalogueReply.Unusable unusable) {
            return new ClientReply.Damaged(unusable.message());
        }
        CatalogueReply.Listing all = (CatalogueReply.Listing) reply;
        return new ClientReply.GraphIds(
                Stream.concat(all.open().stream(), wanted.ended() ? all.closed().stream() : Stream.empty())
                        .filter(id -> id.startsWith(wanted.prefix()) && id.compareTo(wanted.behind()) > 0)
                        .sorted()
                        .limit(SIZE)
                        .toList());
    }
}
