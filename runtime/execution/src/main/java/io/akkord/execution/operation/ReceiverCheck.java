package io.akkord.execution.operation;

import io.akkord.api.OperationRefusedException;
import io.akkord.execution.instance.ProgramInstances;
import io.akkord.execution.kotlin.KotlinClasses;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;

/** Refuses functions that hold on to an ordinary object, which would travel with all that it refers to. */
final class ReceiverCheck {

    private ReceiverCheck() {}

    static boolean hasReceiver(SerializedLambda lambda) {
        return isInstanceMethod(lambda.getImplMethodKind()) && lambda.getCapturedArgCount() > 0;
    }

    static boolean isInstanceMethod(int kind) {
        return kind != MethodHandleInfo.REF_invokeStatic && kind != MethodHandleInfo.REF_newInvokeSpecial;
    }

    static void requireFree(SerializedLambda lambda, ProgramInstances instances, String shown, boolean named) {
        if (!hasReceiver(lambda)) {
            return;
        }
        Object receiver = lambda.getCapturedArg(0);
        if (receiver == null
                || isValue(receiver.getClass())
                || instances.nameOf(receiver) != null
                || CompactClasses.needsNoReceiver(lambda)) {
            return;
        }
        String type = receiver.getClass().getSimpleName();
        if (CompactClasses.mayBe(receiver.getClass()) && CompactClasses.hasFields(receiver.getClass())) {
            throw new OperationRefusedException(shown + " uses an object of the class " + type
                    + ", which has fields, and cannot be serialized; make the fields or the method static, and pass"
                    + " values that change as arguments");
        }
        throw new OperationRefusedException(
                named
                        ? shown + " is bound to an object of the ordinary class " + type
                                + " and cannot be serialized; make " + type
                                + " " + KotlinClasses.valueKindFor(receiver.getClass())
                                + ", or a singleton bean, or register the object with withInstance. To work on a copy,"
                                + " pass the object as an argument"
                        : shown + " uses `this`, an object of the ordinary class " + type
                                + ", and cannot be serialized; copy the fields that it uses into local"
                                + " variables first, or make"
                                + " it a static method");
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isValue(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return type.isRecord()
                || Enum.class.isAssignableFrom(type)
                || loader == null
                || loader == ClassLoader.getPlatformClassLoader()
                || KotlinClasses.isValue(type);
    }
}
