package example

import io.akkord.Akkord
import io.akkord.api.*
import io.akkord.execution.allow.AllowList
import io.akkord.execution.operation.OperationEncoder
import io.akkord.execution.operation.OperationResolver
import io.akkord.execution.value.ValueCodec

data class Order(val item: String, val count: Int = 1)

sealed class State(val code: Int)

object Paid : State(1)

data object Open : State(2)

data class Receipt(val paid: Paid, val notes: List<String> = emptyList(), val tip: Long? = null)

@JvmInline value class Id(val number: Int)

data class Times(val factor: Int) : Operation1<Int, Int> {
    override fun apply(x: Int) = x * factor
}

class Service {
    fun next(x: Int) = x + 1

    companion object {
        fun previous(x: Int) = x - 1
    }
}

fun price(order: Order) = order.item.length * order.count

fun ignore(x: Int) {}

@Step("charge") fun charge(cents: Long, item: String) = "$item: $cents"

@Step("notify") fun notify(item: String) {}

@Step("discount") fun discount(cents: Long, percent: Int = 10) = cents * percent / 100

@Step("refund") @JvmName("payBack") fun refund(item: String) = item

@Step("look up") fun lookUp(id: Id) = id.number

@JvmInline value class Name(val text: String)

@Step("greet") fun greet(name: Name) = name.text

@Step("audit") private fun audit(item: String) = item

@Step("shout") fun String.shout() = uppercase()

@Step("weigh") inline fun weigh(item: String) = item.length

@Step("count") fun count(item: String) = item.length

object Stock {
    @Step("reserve") internal fun reserve(item: String) = item

    fun audited() = Task.call(::audit, "tea")
}

/** The compiler puts an adapter in front of each of these functions, which must not hide their annotations. */
fun recognizesSteps(akkord: Session) {
    val charged = Task.call(::charge, 5L, "tea")
    val renamed = listOf(Task.call(::refund, "tea"), Task.call(Stock::reserve, "tea"))
    for (step in listOf(charged, Task.call(::notify, "tea"), Task.run(::notify, "tea")) + renamed) {
        check(step.options().effect()) { "$step is no effect" }
        akkord.compute(step)
    }
    check(akkord.compute(charged) == "tea: 5")
    check(runCatching { Task.call(::discount, 5L) }.exceptionOrNull() is OperationRefusedException)
    check(runCatching { Task.call("tea"::shout) }.exceptionOrNull() is OperationRefusedException)

    check(akkord.compute(Task.call { listOf(1, 2).count { it > 1 } }) == 1)

    val kept = ::refund
    val adapted = listOf(Task.call(::lookUp, Id(1)), Task.call(::greet, Name("Ada")), Stock.audited(), Task.call(kept, "tea"))
    val calling = listOf(Task.call { charge(5, "tea") }, Task.call { listOf("tea").asSequence().map { charge(5, it) }.first() })
    val inlined = listOf(Task.call(::weigh, "tea"), Task.call { weigh("tea") })
    for (hidden in adapted + calling + inlined) {
        val refusal = runCatching { akkord.compute(hidden) }.exceptionOrNull()
        check(refusal is OperationRefusedException && "calls the step" in refusal.toString()) { "$hidden: $refusal" }
        akkord.compute(hidden.effect())
    }
}

fun computes(akkord: Session) {
    val rate = 2
    val total = Task.call(::price, Order("tea", 7)).map { it * rate }
    check(akkord.compute(total) == 42)

    check(akkord.compute(Task.call(::Order, "tea").map(Order::item).map(String::uppercase)) == "TEA")
    check(akkord.compute(total.map(Service::previous).map(Times(2)).map(Times(10)::apply)) == 820)
    check(akkord.compute(total.flatMap { n -> Task.call({ x: Int -> x + n }, 1) }) == 43)
    check(akkord.compute(Task.call(::ignore, 1)) === Unit)

    val values = listOf(Order("a"), Paid, Open, Receipt(Paid, listOf("b"), 2), Id(1), 1L to Open, 1..4, 3u, emptyMap<Int, Int>())
    check(akkord.compute(Task.call({ all: List<Any> -> all.asReversed() }, values)) == values.asReversed())
}

fun refuses(akkord: Session) {
    val function = { x: Int -> x + 1 }
    var total = 0
    for ((task, cause) in listOf(
        Task.call(function, 1) to "function types",
        Task.call({ x: Int -> total += x; x }, 1) to "captured var",
        Task.call(Service()::next, 1) to "make Service a data class",
        Task.call({ all: Sequence<Int> -> all.sum() }, listOf(1).asSequence()) to "toList()",
    )) {
        val refusal = runCatching { akkord.compute(task) }.exceptionOrNull()
        check(refusal is OperationRefusedException && cause in refusal.toString()) { "$cause: $refusal" }
    }
}

/** As a lambda of Java: allowed with its package, and never taken for one of another build. */
fun isKnownAsLambda(lambda: Operation1<Int, Int>) {
    val allowed = AllowList.of(listOf("example.*"))
    val codec = ValueCodec(allowed, lambda.javaClass.classLoader)
    val spec = OperationEncoder(codec).operation(lambda, Task.Kind.CALL)
    OperationResolver(allowed, lambda.javaClass.classLoader, codec).resolve(spec)
    check(spec.lambda())
}

fun main(args: Array<String>) {
    isKnownAsLambda { it + 1 }
    for (akkord in listOf(Akkord.inline(), Akkord.local(), Akkord.connect(args[0]))) {
        akkord.use {
            computes(it)
            recognizesSteps(it)
            refuses(it)
            println("right")
        }
    }
}
