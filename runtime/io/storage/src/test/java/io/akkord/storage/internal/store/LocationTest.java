package io.akkord.storage.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Texts only: nothing here is opened. */
class LocationTest {
    @ParameterizedTest
    @CsvSource({
        "/a/./b//../c/, /a/c",
        "/../.., /",
        "file:///a%20b/c+d%, /a b/c+d%",
        "FILE://localhost/a, /a",
        "s3a://bucket//a/../b%20/, s3://bucket//b%20",
        "s3n://bucket//, s3://bucket",
        "gcs://bucket/a, gs://bucket/a",
        "abfs://shop/a, az://shop/a",
        "abfss://shop@firm.dfs.core.windows.net/a, az://shop.firm.blob.core.windows.net/a",
        "wasbs://shop@firm.blob.core.windows.net, az://shop.firm.blob.core.windows.net",
        "azure://firm.blob.core.windows.net/shop/a, az://shop.firm.blob.core.windows.net/a",
        "hdfs://host/a//b, hdfs://host/a/b",
        "http://host/of/https://other/a, http://host/of/https://other/a",
        "hdfs://[::1]:8020/a, hdfs://[::1]:8020/a",
        "HTTPS://Host/a/%2e%2E/b c/?x=../y#top, https://host/b%20c/?x=../y"
    })
    void eachPlaceHasOneUrl(String given, String url) {
        assertThat(Location.of(given).url()).isEqualTo(url);
        assertThat(Location.of(url)).isEqualTo(Location.of(given));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a\0b",
                "file://host/a",
                "s3:///a",
                "abfss://shop:secret@firm.dfs.core.windows.net/a",
                "s3://key:secret@bucket/a",
                "https://u:secret@h",
                "s3:/key:secret@bucket",
                " s3://key:secret@bucket",
                "file://u:secret@h/a",
                "jdbc:postgresql://u:secret@h/a",
                "https://u:secret@h/\0"
            })
    void whatIsMalformedIsRefusedWithoutItsPassword(String url) {
        assertThatThrownBy(() -> Location.of(url))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "s3://bucket/sales/, s3://bucket/sales, true",
        "s3://bucket/sales/, s3a://bucket/sales/a, true",
        "s3://bucket/sales, s3://bucket/sales-2/a, false",
        "s3://bucket/sales, s3://bucket/sales/../a, false",
        "s3://bucket, s3://bucket-2/a, false",
        "s3://bucket, gs://bucket/a, false",
        "https://host/open, https://host/open/a%20b?x=%2f, true",
        "https://host/open, https://host:8443/open/a, false",
        "https://host/open, http://host/open/a, false",
        "https://host/open, https://host/open/%2e%2e/a, false",
        "https://host/open, https://host/open/..%2fa, false",
        "https://host/open, https://host/open/..;/a, false",
        "https://host/open, https://host/open/%252e%252e/a, false",
        "*, s3://bucket/a, true"
    })
    void aGuardAllowsOnlyWhatLiesBelow(String allowed, String url, boolean allows) throws IOException {
        assertThat(new Guard(List.of(allowed)).allows(Location.of(url))).isEqualTo(allows);
    }

    @Test
    void aGuardWithoutFoldersAllowsNothing() {
        assertThatThrownBy(() -> new Guard(List.of()).check(Location.of("/a")))
                .hasMessageContaining("akkord.files.allow");
    }

    @Test
    void aGuardDoesNotRepeatTheCredentialsOfWhatItAllows() {
        assertThatThrownBy(() -> new Guard(List.of("https://host/a?sig=Zebra")).check(Location.of("/a")))
                .hasMessageContaining("https://host/a")
                .hasMessageNotContaining("Zebra");
    }

    @Test
    void anAtSignInAPathIsNoCredential() {
        for (String url : List.of("s3://b/t=10:00/a@b", "hdfs://h:8020/a@b", "https://h/?a=b:c@d", "file:///t:x/a@b")) {
            assertThat(Location.of(url).url()).contains("@");
        }
    }
}
