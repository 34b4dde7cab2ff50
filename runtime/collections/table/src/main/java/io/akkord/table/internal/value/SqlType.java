package io.akkord.table.internal.value;

import io.akkord.table.internal.engine.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A type of the engine as a tree.
 *
 * @param text all of a scalar type; the brackets of a list; else the word before the parentheses
 * @param names of the fields of a struct
 */
public record SqlType(Kind kind, String text, List<String> names, List<SqlType> children) {
    public enum Kind {
        SCALAR,
        LIST,
        MAP,
        STRUCT,
        TUPLE
    }

    public static final SqlType VARCHAR = scalar("VARCHAR");

    private static final Pattern NUMBER =
            Pattern.compile("U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|BIGNUM|FLOAT|DOUBLE|DECIMAL.*");
    private static final Pattern FIELD = Pattern.compile("(?:\"((?:[^\"]|\"\")*+)\"|(\\S+)) (.*)", Pattern.DOTALL);

    public static SqlType scalar(String text) {
        return new SqlType(Kind.SCALAR, text, List.of(), List.of());
    }

    public static SqlType nested(Kind kind, List<String> names, List<SqlType> children) {
        return new SqlType(kind, kind == Kind.LIST ? "[]" : kind.name(), List.copyOf(names), List.copyOf(children));
    }

    /** @param type as the engine writes it */
    public static SqlType parse(String type) {
        if (type.endsWith("]")) {
            int open = type.lastIndexOf('[');
            return new SqlType(Kind.LIST, type.substring(open), List.of(), List.of(parse(type.substring(0, open))));
        }
        for (Kind kind : List.of(Kind.MAP, Kind.STRUCT, Kind.TUPLE)) {
            if (type.startsWith(kind + "(")) {
                return parse(kind, split(type.substring(kind.name().length() + 1, type.length() - 1)));
            }
        }
        return scalar(type);
    }

    private static SqlType parse(Kind kind, List<String> members) {
        List<String> names = new ArrayList<>();
        List<SqlType> children = new ArrayList<>();
        for (String member : members) {
            Matcher field = FIELD.matcher(member);
            boolean isNamed = kind == Kind.STRUCT && field.matches();
            if (isNamed) {
                names.add(
                        field.group(1) == null ? field.group(2) : field.group(1).replace("\"\"", "\""));
            }
            children.add(parse(isNamed ? field.group(3) : member));
        }
        return nested(kind, names, children);
    }

    /** At the commas outside of quotes and parentheses. */
    private static List<String> split(String list) {
        List<String> members = new ArrayList<>();
        int depth = 0;
        int begin = 0;
        for (int at = 0; at < list.length(); at++) {
            char c = list.charAt(at);
            if (c == '"' || c == '\'') {
                at = Math.max(at, list.indexOf(c, at + 1));
            } else if (c == '(' || c == ')') {
                depth += c == '(' ? 1 : -1;
            } else if (c == ',' && depth == 0) {
                members.add(list.substring(begin, at).trim());
                begin = at + 1;
            }
        }
        members.add(list.substring(begin).trim());
        return members;
    }

    public boolean isNumber() {
        return NUMBER.matcher(text).matches();
    }

    public SqlType child(int index) {
        return children.get(index);
    }

    /** The same shape with other scalar types in it. */
    public SqlType withScalars(UnaryOperator<SqlType> replaced) {
        return kind == Kind.SCALAR
                ? replaced.apply(this)
                : new SqlType(
                        kind,
                        text,
                        names,
                        children.stream()
                                .map(child -> child.withScalars(replaced))
                                .toList());
    }

    /** An expression of this type, with its scalars cast to other types. */
    public String castScalars(String expression, UnaryOperator<SqlType> replaced) {
        SqlType other = withScalars(replaced);
        return other.equals(this) ? expression : Sql.cast(expression, other.toString());
    }

    @Override
    public String toString() {
        return switch (kind) {
            case SCALAR -> text;
            case LIST -> child(0) + text;
            case MAP, TUPLE -> text + "(" + Sql.list(children, SqlType::toString) + ")";
            case STRUCT -> text + "(" + Sql.list(names.size(), i -> Sql.name(names.get(i)) + " " + child(i)) + ")";
        };
    }
}
