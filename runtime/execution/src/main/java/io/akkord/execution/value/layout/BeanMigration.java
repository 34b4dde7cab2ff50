package io.akkord.execution.value.layout;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.akkord.execution.value.bean.BeanTypes;
import io.akkord.execution.value.bean.Cbor;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.type.UndecodableException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads an object that Jackson wrote when its class, or a class of one of its fields, was another. Jackson converts between types
 * without a word, so the object is written again, and every field that it has kept must have the stored value.
 */
public final class BeanMigration {
    private final Class<?> type;
    private final ObjectMapper mapper;

    private BeanMigration(Class<?> type) {
        this.type = type;
        this.mapper = Cbor.of(type);
    }

    /** The layout of such objects. Jackson writes their names, so it has only a hash of the fields of all classes within. */
    public static Layout layout(int tag, Class<?> type) {
        Set<String> fields = new TreeSet<>();
        collect(type, new HashSet<>(), fields);
        return Layout.of(tag, type, List.of(), fields.toString());
    }

    private static void collect(@Nullable Type declared, Set<Class<?>> seen, Set<String> fields) {
        if (declared instanceof ParameterizedType generic) {
            collect(generic.getRawType(), seen, fields);
            Arrays.stream(generic.getActualTypeArguments()).forEach(each -> collect(each, seen, fields));
        } else if (declared instanceof Class<?> array && array.isArray()) {
            collect(array.getComponentType(), seen, fields);
        } else if (declared instanceof Class<?> own && !RefusedClasses.isJdk(own) && !own.isEnum() && seen.add(own)) {
            collect(own.getGenericSuperclass(), seen, fields);
            for (Field field : own.getDeclaredFields()) {
                if (BeanTypes.isState(field)) {
                    fields.add(own.getName() + "." + field.getName() + ":"
                            + field.getGenericType().getTypeName());
                    collect(field.getGenericType(), seen, fields);
                }
            }
        }
    }

    /** @throws UndecodableException if a field has another type, or may have another name */
    public static Object read(byte[] fields, Class<?> type) throws IOException {
        ObjectMapper mapper = Cbor.of(type);
        Object value = mapper.readerFor(type)
                .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .readValue(fields);
        JsonNode present = mapper.readTree(mapper.writeValueAsBytes(value));
        new BeanMigration(type).requireKept("", mapper.readTree(fields), present, mapper.constructType(type));
        return value;
    }

    /** The fields of an object by name, without those that say nothing. */
    public static Object withoutClass(byte[] fields) {
        try {
            ObjectMapper mapper = Cbor.of(BeanMigration.class);
            JsonNode content = mapper.readTree(fields);
            if (content.isObject()) {
                for (Iterator<JsonNode> each = content.elements(); each.hasNext(); ) {
                    if (isAbsent(each.next())) {
                        each.remove();
                    }
                }
            }
            return mapper.writeValueAsBytes(content);
        } catch (IOException e) {
            throw new UndecodableException("damaged value: " + e, e);
        }
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isNull()
                || value.equals(BooleanNode.FALSE)
                || (value.isNumber() && Member.isAbsent(value.numberValue()));
    }

    /** @param declared the type that is declared at the path, as far as that is known */
    private void requireKept(String path, JsonNode stored, JsonNode present, JavaType declared) {
        if (stored.isObject() && present.isObject()) {
            stored.fieldNames().forEachRemaining(name -> requireField(path, name, stored, present, declared));
        } else if (stored.isArray() && present.isArray() && stored.size() == present.size()) {
            requireElements(path, stored, present, declared);
        } else if (!isSameScalar(stored, present)) {
            throw new UndecodableException("\"" + path.replaceFirst("^\\.", "") + "\" of " + type.getName()
                    + " has a different type on this node than in the encoded value. Restore the previous"
                    + " type, and add a field with"
                    + " another name for the new one");
        }
    }

    /** The order of a set may be another in each process. */
    private void requireElements(String path, JsonNode stored, JsonNode present, JavaType declared) {
        if (declared.isTypeOrSubTypeOf(Set.class) && elements(stored).equals(elements(present))) {
            return;
        }
        for (int i = 0; i < stored.size(); i++) {
            requireKept(path + "[" + i + "]", stored.get(i), present.get(i), content(declared));
        }
    }

    private static Set<JsonNode> elements(JsonNode array) {
        Set<JsonNode> all = new HashSet<>();
        array.forEach(all::add);
        return all;
    }

    private static JavaType content(JavaType container) {
        return Objects.requireNonNullElse(container.getContentType(), TypeFactory.unknownType());
    }

    private void requireField(String path, String name, JsonNode stored, JsonNode present, JavaType declared) {
        if (declared.isReferenceType()) {
            requireField(path, name, stored, present, content(declared));
            return;
        }
        Optional<Field> field = field(declared, name);
        String now = present.has(name) ? name : field.map(Field::getName).orElse(name);
        if (present.has(now)) {
            JavaType inner = field.map(found -> mapper.constructType(found.getGenericType()))
                    .orElseGet(() -> content(declared));
            requireKept(path + "." + name, stored.get(name), present.get(now), inner);
        } else {
            drop(name, stored, present, declared);
        }
    }

    /** Follows the rules of a {@link Migration}. */
    private void drop(String name, JsonNode stored, JsonNode present, JavaType declared) {
        JsonNode value = stored.get(name);
        Optional<String> heir = present.properties().stream()
                .filter(gained -> !stored.has(gained.getKey()) && !(isAbsent(value) && isAbsent(gained.getValue())))
                .map(Map.Entry::getKey)
                .filter(gained -> couldHold(declared, gained, value))
                .findFirst();
        if (!isAbsent(value) || heir.isPresent()) {
            FormerNames.drop(declared.getRawClass(), name, value.isNull() ? Optional.empty() : heir);
        }
    }

    private static Optional<Field> field(JavaType owner, String name) {
        return Stream.<Class<?>>iterate(
                        owner.getRawClass(), each -> each != null && !RefusedClasses.isJdk(each), Class::getSuperclass)
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(field ->
                        BeanTypes.isState(field) && (field.getName().equals(name) || FormerNames.isAlias(field, name)))
                .findFirst();
    }

    private boolean couldHold(JavaType owner, String gained, JsonNode value) {
        Field field = field(owner, gained).orElse(null);
        if (field == null) {
            return true;
        }
        if (value.isNull()) {
            return !field.getType().isPrimitive();
        }
        try {
            Object read = mapper.treeToValue(value, mapper.constructType(field.getGenericType()));
            return Member.isAbsent(read) == isAbsent(value)
                    && mapper.readTree(mapper.writeValueAsBytes(read)).getNodeType() == value.getNodeType();
        } catch (IOException | IllegalArgumentException otherType) {
            return false;
        }
    }

    private static boolean isSameScalar(JsonNode stored, JsonNode present) {
        return stored.equals(present)
                || (stored.isIntegralNumber()
                        && present.isIntegralNumber()
                        && stored.bigIntegerValue().equals(present.bigIntegerValue()));
    }
}
