package io.akkord.table.internal.query;

import io.akkord.api.internal.Redaction;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.value.JavaTypes;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Names the sources of a relation for people, without looking at them. */
public final class SourceLabels {
    private final Set<String> labels = new LinkedHashSet<>();
    private final Set<Relation> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private SourceLabels() {}

    public static List<String> of(Relation relation) {
        SourceLabels all = new SourceLabels();
        all.add(relation);
        return List.copyOf(all.labels);
    }

    private void add(Relation relation) {
        if (relation instanceof Relation.Scan scan) {
            labels.add(Redaction.text(of(scan.source())));
        } else if (relation instanceof Relation.Computed rows) {
            labels.add(rows.facts().label());
        } else if (relation instanceof Relation.Narrowable rows) {
            add(rows.whole());
        } else if (relation instanceof Relation.EachPartition each) {
            add(each.input());
        } else if (relation instanceof Relation.Select select && seen.add(select)) {
            new TreeMap<>(select.tables()).values().forEach(this::add);
        }
    }

    private static String of(TableSource source) {

        if (source instanceof LakeSource lake) {
            return lake.location();
        }
        Class<?> type = source.getClass();
        if (!type.isRecord() || type.getRecordComponents().length == 0) {
            return type.getSimpleName();
        }
        return JavaTypes.components(type).stream()
                .map(component -> JavaTypes.valueOf(component, source))
                .filter(FileSet.class::isInstance)
                .map(files -> ((FileSet) files).label())
                .findFirst()
                .orElse(type.getSimpleName());
    }
}
