package io.akkord.execution.value.bean;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.databind.util.LookupCache;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Jackson as it is used here: by fields, so that the whole state travels; in a fixed order, so that equal values have
 * equal bytes (maps inside such a class are sorted by their keys); bounded in depth, and in nothing that can be written; and
 * with no class names in the data, whatever annotations ask for. What does not come back from it as it was is left to {@link
 * FieldForm}.
 */
public final class Cbor {

    /** In each of our own reasons. */
    static final String CANNOT = " cannot be encoded";

    private static final int MAX_DEPTH = 200;

    /** A mapper remembers every class that it has met. So each class loader has its own, which only its classes keep alive. */
    private static final Map<ClassLoader, WeakReference<ObjectMapper>> BY_LOADER = new WeakHashMap<>();

    private static final ClassValue<ObjectMapper> MAPPERS = new ClassValue<>() {
        @Override
        protected ObjectMapper computeValue(Class<?> type) {
            return ofLoader(type.getClassLoader());
        }
    };

    private Cbor() {}

    /** The mapper for objects of this class. */
    public static ObjectMapper of(Class<?> type) {
        return MAPPERS.get(type);
    }

    private static synchronized ObjectMapper ofLoader(ClassLoader loader) {
        WeakReference<ObjectMapper> known = BY_LOADER.get(loader);
        ObjectMapper mapper = known == null ? null : known.get();
        if (mapper == null) {
            mapper = mapper();
            BY_LOADER.put(loader, new WeakReference<>(mapper));
        }
        return mapper;
    }

    private static ObjectMapper mapper() {
        CBORFactory factory = CBORFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .maxStringLength(Integer.MAX_VALUE)
                        .maxNumberLength(Integer.MAX_VALUE)
                        .maxNameLength(Integer.MAX_VALUE)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build())
                .build();
        // The default cache of types is shared by all mappers.
        LookupCache<Object, JavaType> types = new LRUMap<>(16, 200);
        return CBORMapper.builder(factory)
                .typeFactory(TypeFactory.defaultInstance().withCache(types))
                .addModules(
                        new ParameterNamesModule(),
                        new Jdk8Module(),
                        new JavaTimeModule(),
                        new CheckedTimes(),
                        refusals())
                .visibility(PropertyAccessor.ALL, Visibility.NONE)
                .visibility(PropertyAccessor.FIELD, Visibility.ANY)
                .visibility(PropertyAccessor.CREATOR, Visibility.ANY)
                .polymorphicTypeValidator(
                        BasicPolymorphicTypeValidator.builder().build())
                .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .enable(MapperFeature.BLOCK_UNSAFE_POLYMORPHIC_BASE_TYPES)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .build();
    }

    private static SimpleModule refusals() {
        SimpleModule module = new SimpleModule("akkord-refusals");
        module.setSerializerModifier(new BeanSerializing());
        module.setDeserializerModifier(new BeanDeserializing());
        return module;
    }
}
