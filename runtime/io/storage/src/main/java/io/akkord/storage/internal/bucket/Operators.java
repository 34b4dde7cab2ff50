package io.akkord.storage.internal.bucket;

import io.akkord.api.internal.os.NativeCode;
import java.lang.ref.Cleaner;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.opendal.AsyncOperator;
import org.apache.opendal.NativeObject;
import org.apache.opendal.Operator;
import org.apache.opendal.layer.RetryLayer;

/**
 * OpenDAL's operators for one bucket and one set of credentials. Both block, because OpenDAL's asynchronous calls never release the JNI
 * references to their results, so everything that they read or list stays on the heap.
 *
 * <p>Renewed credentials replace this object, whose native memory is freed once it is unreachable. A request must therefore keep it
 * reachable until it returns, even if its caller has given up.
 */
final class Operators {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final Map<Key, Operators> OPEN = new ConcurrentHashMap<>();

    private record Key(String kind, Map<String, String> options, String identity, boolean hasTemporaryKeys) {}

    final Operator plain;

    /** Only this one repeats a request, such as one part. */
    final Operator forParts;

    private final Map<String, String> options;

    private Operators(String kind, Map<String, String> options) {
        AsyncOperator base = AsyncOperator.of(kind, options);
        NativeCode.deleteUnpacked("libopendal_java\\d+\\.so");
        AsyncOperator repeating = base.layer(RetryLayer.builder().build());
        this.options = options;
        this.plain = base.blocking();
        this.forParts = repeating.blocking();
        List<NativeObject> all = List.of(plain, forParts, repeating, base);
        CLEANER.register(this, () -> all.forEach(NativeObject::close));
    }

    /** @param options those of the service, with its current keys if the operators are to make requests */
    static Operators of(Service service, Map<String, String> options) {
        Key key = new Key(service.kind(), service.options(), service.identity(), !options.equals(service.options()));
        return OPEN.compute(
                key,
                (same, known) -> known != null && known.options.equals(options)
                        ? known
                        : new Operators(service.kind(), options));
    }
}
