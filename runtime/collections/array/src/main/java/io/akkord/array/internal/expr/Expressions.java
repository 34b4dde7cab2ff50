package io.akkord.array.internal.expr;

import io.akkord.array.Chunks;
import io.akkord.array.DType;
import io.akkord.array.internal.tile.Op;
import java.util.List;

/** Makes elementwise nodes: chooses types as NumPy does, casts inputs and aligns their chunks. */
public final class Expressions {

    private Expressions() {}

    /**
     * The same elements in another type; fractions are cut off, and what is not zero is true.
     *
     * @throws IllegalArgumentException if complex numbers were to become others, but for booleans
     */
    public static Node cast(Node node, DType type) {
        if (node.dtype() == type) {
            return node;
        }
        if (node.dtype() == DType.COMPLEX && type != DType.BOOLEAN) {
            throw new IllegalArgumentException("complex numbers have no equivalent of type " + type
                    + ", which this operation needs; take real(), imaginary() or abs() of them");
        }
        Node from = type == DType.COMPLEX ? cast(node, DType.DOUBLE) : node;
        return ElementwiseNode.of(Op.CAST, type, node.chunks(), List.of(from));
    }

    /** Refuses complex numbers, which have no order. */
    public static void requireOrder(Node node, String what) {
        if (node.dtype() == DType.COMPLEX) {
            throw new IllegalArgumentException(what
                    + " needs an order, but complex numbers are unordered; take real(), imaginary() or abs() of them");
        }
    }

    /**
     * A function of one array.
     *
     * @throws IllegalArgumentException if there is none for its type
     */
    public static Node unary(Op op, Node node) {
        return switch (op) {
            case ISNAN, ISINF, ISFINITE ->
                unary(op, DType.BOOLEAN, cast(node, node.dtype().floating()));
            case LOGICAL_NOT -> unary(op, DType.BOOLEAN, node);
            case INVERT -> node.dtype() == DType.BOOLEAN ? unary(Op.LOGICAL_NOT, node) : unary(op, node.dtype(), node);
            case NEGATIVE, SQUARE, SIGN -> {
                if (node.dtype() == DType.BOOLEAN) {
                    throw unsupported(op, DType.BOOLEAN);
                }
                yield unary(op, node.dtype(), node);
            }
            case ABSOLUTE -> node.dtype() == DType.BOOLEAN ? node : unary(op, real(node.dtype()), node);
            case REAL, IMAGINARY -> unary(op, DType.DOUBLE, node);
            case FLOOR, CEIL, RINT, TRUNC -> node.dtype().isWhole() ? node : unary(op, node.dtype(), node);
            default ->
                unary(op, node.dtype().floating(), cast(node, node.dtype().floating()));
        };
    }

    private static DType real(DType type) {
        return type == DType.COMPLEX ? DType.DOUBLE : type;
    }

    private static Node unary(Op op, DType result, Node node) {
        if (!op.isFor(node.dtype())) {
            throw unsupported(op, node.dtype());
        }
        return ElementwiseNode.of(op, result, node.chunks(), List.of(node));
    }

    private static IllegalArgumentException unsupported(Op op, DType type) {
        return new IllegalArgumentException("ufunc '" + op + "' is not supported for elements of type " + type
                + "; convert them with astype first");
    }

    /**
     * A function of two arrays, broadcast to each other.
     *
     * @throws IllegalArgumentException if their shapes do not fit, or there is none for their types
     */
    public static Node binary(Op op, Node a, Node b) {
        DType common = common(op, DType.promote(a.dtype(), b.dtype()));
        Broadcasting.Aligned aligned = Broadcasting.align(List.of(a, b));
        return ElementwiseNode.of(
                op,
                result(op, common),
                aligned.chunks(),
                aligned.nodes().stream().map(node -> cast(node, common)).toList());
    }

    /** The type that both inputs are brought to. */
    private static DType common(Op op, DType promoted) {
        DType common = switch (op) {
            case DIVIDE, ARCTAN2, HYPOT -> promoted.floating();
            case COMPLEX -> DType.DOUBLE;
            default -> promoted;
        };
        boolean refusesBooleans = switch (op) {
            case SUBTRACT, FLOOR_DIVIDE, MOD, POWER, LEFT_SHIFT, RIGHT_SHIFT -> true;
            default -> false;
        };
        if (!op.isFor(common) || (refusesBooleans && common == DType.BOOLEAN)) {
            throw unsupported(op, common);
        }
        return common;
    }

    private static DType result(Op op, DType common) {
        return switch (op) {
            case LESS, LESS_EQUAL, GREATER, GREATER_EQUAL, EQUAL, NOT_EQUAL -> DType.BOOLEAN;
            case COMPLEX -> DType.COMPLEX;
            default -> common;
        };
    }

    /** Addition and multiplication of booleans are "or" and "and". */
    public static Op forBooleans(Op op, Node a, Node b) {
        if (a.dtype() != DType.BOOLEAN || b.dtype() != DType.BOOLEAN) {
            return op;
        }
        return op == Op.ADD ? Op.OR : op == Op.MULTIPLY ? Op.AND : op;
    }

    /** Elements of the second array where the condition holds, of the third elsewhere. */
    public static Node where(Node condition, Node a, Node b) {
        if (condition.dtype() != DType.BOOLEAN) {
            throw new IllegalArgumentException(
                    "where is called on the condition, which must be boolean, but has type " + condition.dtype()
                            + ";"
                            + " write condition.where(then, otherwise), such as x.greater(0).where(x, 0), or convert it with astype(DType.BOOLEAN)");
        }
        DType type = DType.promote(a.dtype(), b.dtype());
        Broadcasting.Aligned aligned = Broadcasting.align(List.of(condition, a, b));
        return ElementwiseNode.of(
                Op.WHERE,
                type,
                aligned.chunks(),
                List.of(
                        aligned.nodes().get(0),
                        cast(aligned.nodes().get(1), type),
                        cast(aligned.nodes().get(2), type)));
    }

    /** A number as an array cut as another one, in a type that does not widen that one's unless it has to. */
    public static Node scalar(double value, Chunks like, DType beside) {
        DType type = beside.floating();
        return constant(type, like, value);
    }

    /** A whole number as an array cut as another one. */
    public static Node wholeScalar(long value, Chunks like, DType beside) {
        if (!beside.isWhole()) {
            return constant(beside, like, (double) value);
        }
        DType type = beside == DType.BOOLEAN ? DType.LONG : beside;
        if (type == DType.INT && value != (int) value) {
            type = DType.LONG;
        }
        return ElementwiseNode.constant(type, like, (double) value, value);
    }

    /** The same value everywhere. */
    public static Node constant(DType type, Chunks chunks, double value) {
        double x = type == DType.FLOAT ? (float) value : value;
        long n = type == DType.INT ? (int) (long) value : type == DType.BOOLEAN ? (value != 0 ? 1 : 0) : (long) value;
        return ElementwiseNode.constant(type, chunks, x, n);
    }
}
