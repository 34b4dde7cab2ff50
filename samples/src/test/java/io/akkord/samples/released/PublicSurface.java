package io.akkord.samples.released;

import com.tngtech.archunit.core.domain.JavaClass;
import io.akkord.api.Experimental;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.xml.sax.InputSource;

/** What users' programs compile and link against. */
public final class PublicSurface {

    /** Whole packages, and single classes of others. */
    private static final Set<String> RELEASED = readFromPom("sourceFileIncludes");

    /** The name of one of our classes. It never ends with a dot, so the dots of varargs are not taken for a part of it. */
    private static final Pattern OURS = Pattern.compile("io\\.akkord(?:\\.[\\w$]+)+");

    private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

    /** Words of a signature that may change without anybody noticing. */
    private static final String FREE =
            "\\b(abstract|default|synchronized|native|final|strictfp|sealed|non-sealed|transient|volatile) ";

    private PublicSurface() {}

    /** The API is what the Javadoc shows, so both have one list: that of the Javadoc plugin in the root pom. */
    static Set<String> readFromPom(String element) {
        try {
            String includes = XPathFactory.newInstance()
                    .newXPath()
                    .evaluate("//*[local-name() = '" + element + "']", new InputSource("../pom.xml"));
            return Stream.of(includes.strip().split("\\s+"))
                    .map(include -> include.replaceFirst("(/\\*)?\\.java$", "").replace('/', '.'))
                    .collect(Collectors.toSet());
        } catch (XPathExpressionException e) {
            throw new IllegalStateException("the list of the API cannot be read from the root pom.xml", e);
        }
    }

    static boolean isApiPackage(String name) {
        return RELEASED.contains(name);
    }

    static Collection<String> lines() {
        Collection<String> lines = new TreeSet<>();
        types().forEach(type -> describe(type, lines));
        return lines;
    }

    /** The public and protected members of the API, including experimental ones. */
    static Stream<Member> openMembers() {
        return types().flatMap(PublicSurface::members)
                .filter(member -> isOpen(member.getModifiers()) && !member.isSynthetic());
    }

    static Stream<Class<?>> types() {
        return Classes.all()
                .filter(type -> isReleased(type.getName()))
                .<Class<?>>map(JavaClass::reflect)
                .filter(PublicSurface::isReachable);
    }

    static boolean namesOnlyApi(Member member) {
        return OURS.matcher(signature(member)).results().allMatch(each -> isReleased(each.group()));
    }

    public static boolean isReleased(String name) {
        String outermost = name.replaceFirst("\\$.*", "");
        String folder = outermost.substring(0, outermost.lastIndexOf('.'));
        return RELEASED.contains(outermost) || RELEASED.contains(folder);
    }

    private static boolean isReachable(Class<?> type) {
        return isOpen(type.getModifiers())
                && (type.getEnclosingClass() == null || isReachable(type.getEnclosingClass()));
    }

    private static boolean isOpen(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static boolean isExperimental(Class<?> type) {
        return type.isAnnotationPresent(Experimental.class)
                || (type.getEnclosingClass() != null && isExperimental(type.getEnclosingClass()));
    }

    static void describe(Class<?> type, Collection<String> lines) {
        if (isExperimental(type)) {
            return;
        }
        String name = type.getName();
        lines.add(name + ": " + type.toGenericString().replaceAll(FREE, "").replace(" " + name, ""));
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .filter(each -> each != Object.class && isReachable(each) && !isExperimental(each))
                .filter(each -> !each.getName().contains(".internal."))
                .forEach(each -> lines.add(name + ": is a " + each.getName()));
        members(type)
                .filter(member -> isOpen(member.getModifiers()) && !member.isSynthetic())
                .filter(member -> !OF_EVERY_OBJECT.contains(member.getName()))
                .filter(member -> !((AnnotatedElement) member).isAnnotationPresent(Experimental.class))
                .filter(PublicSurface::namesOnlyApi)
                .map(PublicSurface::signature)
                .forEach(signature -> lines.add(name + ": " + signature));
    }

    /** Its own, and what it has of a class that users cannot name. */
    private static Stream<Member> members(Class<?> type) {
        Stream<Method> hidden =
                Arrays.stream(type.getMethods()).filter(method -> !isReachable(method.getDeclaringClass()));
        return Stream.concat(
                Stream.of(type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                        .flatMap(Stream::of),
                hidden);
    }

    /** As reflection writes it, without the class that declares it. */
    private static String signature(Member member) {
        String whole = member instanceof Executable executable
                ? executable.toGenericString()
                : ((Field) member).toGenericString();
        String owner = member.getDeclaringClass().getName() + ".";
        return whole.replaceAll(FREE, "").replace(" " + owner + member.getName(), " " + member.getName());
    }
}
