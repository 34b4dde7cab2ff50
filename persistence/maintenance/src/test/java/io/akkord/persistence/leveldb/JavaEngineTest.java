package io.akkord.persistence.leveldb;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests of damage and crashes once more, with the Java engine alone and in turn with the native one. */
class JavaEngineTest {

    @Nested
    class Preflight extends LevelDbPreflightTest {
        @RegisterExtension
        final Machine machine = Machine.ARM;
    }

    @Nested
    class Crashes extends UnsyncedMarksTest {
        @RegisterExtension
        final Machine machine = Machine.ARM;
    }

    @Nested
    class CrashesThatTheNativeEngineRecovers extends UnsyncedMarksTest {
        @RegisterExtension
        final Machine machine = Machine.FROM_ARM;
    }

    @Nested
    class CrashesOfTheNativeEngine extends UnsyncedMarksTest {
        @RegisterExtension
        final Machine machine = Machine.TO_ARM;
    }
}
