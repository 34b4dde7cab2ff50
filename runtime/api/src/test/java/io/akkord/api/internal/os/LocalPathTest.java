package io.akkord.api.internal.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalPathTest {

    @ParameterizedTest
    @CsvSource({
        "in\\*.csv,                 C:,            /jobs/in/*.csv",
        "d:\\data/a?.csv,           D:,            /data/a?.csv",
        "D:logs,                    D:,            /current/logs",
        "/E:/from/a/url,            E:,            /from/a/url",
        "\\\\?\\C:\\long,           C:,            /long",
        "\\\\Server\\Share\\Sales,  //server/share, /Sales",
        "\\\\?\\UNC\\server\\s\\x,  //server/s,    /x",
        "/mnt/of/a/linux/worker,    '',            /mnt/of/a/linux/worker",
    })
    void everySpellingOfWindowsBecomesARootAndNames(String given, String root, String names) {
        LocalPath path = LocalPath.ofWindows(given, drive -> drive.isEmpty() ? "C:\\jobs" : drive + "\\current");

        assertThat(path).isEqualTo(new LocalPath(root, names));
        assertThat(LocalPath.ofWindows(path.toString(), drive -> "Z:\\")).isEqualTo(path);
    }

    @Test
    void aPathWithADriveIsNotTakenForAFolderInTheWorkingDirectory() {
        assertThatThrownBy(() -> LocalPath.ofUnix("Q:/Users/ada/out")).hasMessageContaining("is a path of Windows");
    }

    @Test
    void aPatternMatchesUrlsWithCharactersThatWindowsForbids() {
        assertThat(LocalPath.glob("s3://logs/*/12:?? a.json"))
                .accepts("s3://logs/may/12:30 a.json")
                .rejects("s3://logs/may/6/12:30 a.json", "s3://logs/may/13:30 a.json");
    }
}
