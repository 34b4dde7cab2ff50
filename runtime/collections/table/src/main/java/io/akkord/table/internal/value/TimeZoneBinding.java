package io.akkord.table.internal.value;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/** The time zone of a query. A query in UTC has no such binding. */
public record TimeZoneBinding(String id) implements Binding {
    private static final String UTC = "UTC";

    public static List<Binding> of(ZoneId zone) {
        if (zone.normalized() instanceof ZoneOffset offset) {
            return offset.equals(ZoneOffset.UTC) ? List.of() : List.of(new TimeZoneBinding("GMT" + offset.getId()));
        }
        return List.of(new TimeZoneBinding(zone.getId()));
    }

    static boolean isUtc(Workspace workspace) throws SQLException {
        return workspace.text("SELECT current_setting('TimeZone')").equals(UTC);
    }

    static void reset(Workspace workspace) throws SQLException {
        new TimeZoneBinding(UTC).bind(workspace);
    }

    @Override
    public void bind(Workspace workspace) throws SQLException {
        workspace.execute("SET SESSION TimeZone = " + Sql.text(id));
    }
}
