package io.akkord.core.catalogue;

import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Cuts a page out of the catalogue's ids. */
final class IdPage {
    /** At least so many supervisors are then asked, and perhaps started, at a time. */
    private static final int SMALLEST = 32;

    private static final int LARGEST = 512;

    /** Each page costs a pass over all ids, so a large catalogue has larger pages. */
    private static final int PAGES = 200;

    private IdPage() {}

    static ClientReply of(CatalogueReply.Listing all, GatewayCommand.ListIds wanted) {
        int size = Math.max(
                SMALLEST, Math.min(LARGEST, (all.open().size() + all.closed().size()) / PAGES));
        TreeSet<String> page = new TreeSet<>();
        Stream.concat(all.open().stream(), wanted.ended() ? all.closed().stream() : Stream.empty())
                .filter(id -> id.startsWith(wanted.prefix()) && id.compareTo(wanted.behind()) > 0)
                .forEach(id -> {
                    if ((page.size() < size || id.compareTo(page.last()) < 0) && page.add(id) && page.size() > size) {
                        page.pollLast();
                    }
                });
        return new ClientReply.GraphIds(List.copyOf(page));
    }
}
