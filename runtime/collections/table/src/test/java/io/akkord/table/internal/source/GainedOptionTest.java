package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.internal.source.csv.CsvSource;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stored query resumes after its settings have gained a component, whose default must be null, zero, false or an empty optional. */
class GainedOptionTest {

    private static final ValueCodec CODEC = new ValueCodec(
                    AllowList.everything(), GainedOptionTest.class.getClassLoader())
            .forGraph(Conventions.DEFAULT);
    private static final CsvOptions OPTIONS = CsvOptions.DEFAULT.withDelim("||").withNullstr("NA");

    /** The source with these options, from a build in which the settings of CSV lacked {@code hasTitles}. */
    private final byte[] stored = Base64.getMimeDecoder().decode("""
            OTmGb5ZFZmlsZXMvdGV4dC9zZXR0aW5ncy90eXBpbmcvYWxsVmFyY2hhci9vcHRpb25zOzFnMjloeXU5OdCV37BwYXR0ZXJucy91bmlv
            bkJ5TmFtZS9oaXZlUGFydGl0aW9uaW5nL2ZpbGVuYW1lO3o0YnNlejkp/VCizWVuY29kaW5nL3NhbXBsZVJvd3MvbWF4Um93Qnl0ZXM7
            YWV3cjQ5fmj0S31kaWFsZWN0L2hlYWRlci9za2lwL3NraXBGb290ZXIvbmFtZXMvbnVsbHMvcXVvdGVkTnVsbHMvbnVsbFBhZGRpbmcv
            a2VlcHNFbXB0eVJvd3Mvc2tpcHNCYWRSb3dzL3RydXN0c1F1b3Rlcy9ub3ROdWxsO3dqeXgyMzlJpLK/wHNlcGFyYXRvci9xdW90ZS9l
            c2NhcGUvY29tbWVudC90cmltcy9tYXhSb3dCeXRlcy9sb25nU2VwYXJhdG9yOzh6aXluMTk2wtde23R5cGVzL2NvbnZlbnRpb25zL2Rh
            dGVGb3JtYXQvdGltZXN0YW1wRm9ybWF0O2V6cm9yORZeVIwLbmFtZS92YWx1ZXM7ejRic2V6MQAkaW8uYWtrb3JkLnRhYmxlLnNvdXJj
            ZS5jc3YuQ3N2U291cmNllNrR8jEAI2lvLmFra29yZC50YWJsZS5zb3VyY2UuZmlsZS5GaWxlU2V0u3EWsyABChRzMzovL3Nob3Avb3Jk
            ZXJzLmNzdgECATEAKGlvLmFra29yZC50YWJsZS5zb3VyY2UudGV4dC5UZXh0U2V0dGluZ3OZaW7zJwAnAAaAgIACMQAmaW8uYWtrb3Jk
            LnRhYmxlLnNvdXJjZS5jc3YuQ3N2U2V0dGluZ3OqYDq7MQAiaW8uYWtrb3JkLnRhYmxlLnNvdXJjZS5jc3YuRGlhbGVjdHJ4rgsGgAgG
            RAaABAaABAIGgICAAicKAnx8JwAnACcAIAAgAQoCTkEnAAEBAQEgADEAImlvLmFra29yZC50YWJsZS5zb3VyY2UuY2VsbC5UeXBpbmcY
            2QpHIAAgAAoACgABIAIxAB1pby5ha2tvcmQudGFibGUuZm9ybWF0Lk9wdGlvbgaXmu4KBWRlbGltIAEKAnx8MQcKB251bGxzdHIgAQoC
            TkE=
            """);

    private static CsvSource source(CsvOptions options) {
        return CsvSource.of(List.of("s3://shop/orders.csv"), options);
    }

    private static byte[] literal(CsvOptions options) {
        return new OperationEncoder(CODEC).value(source(options), () -> "source");
    }

    @Test
    void itsTasksGetTheDefault() {
        assertThat(CODEC.decode(stored)).isEqualTo(source(OPTIONS));
    }

    @Test
    void onlyTheSameProgramAttachesToIt() {
        assertThat(ValueCodec.haveSameContent(stored, literal(OPTIONS))).isTrue();
        assertThat(ValueCodec.haveSameContent(stored, literal(OPTIONS.withIgnoreErrors(true))))
                .isFalse();
    }
}
