import { permutationsOf } from '../../engine/checker/nodePermutation.ts'
import { isPropertyViolated } from '../../engine/checker/property.ts'
import type { Fact } from '../../engine/kernel/fact.ts'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Milestone } from '../../engine/kernel/milestone.ts'
import { noopObserver } from '../../engine/kernel/observer.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { type StepNote, sentenceToText } from '../../engine/record/stepNote.ts'
import { type Protocol, propertySuiteOf } from '../../engine/run/protocol.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import { kindOfHandlerInput } from '../../engine/run/stableNamesOfSteps.ts'
import { actionsBeforeStep, type Scenario } from '../../engine/scenario/scenario.ts'
import { idsOfItems, namesOfItems } from '../../engine/text/collections.ts'

/** A message in flight whose position in the delivery order is varied. */
export interface ReorderableMessage {
  readonly id: MessageId
  readonly from: Address
  readonly to: Address
  /** The text shown on the message in the figure, such as `notify(50)`. */
  readonly label: string
  /** The protocol's name for this kind of message, such as `read`. */
  readonly kind: string
}

/** The outcome of one delivery order. */
export interface DeliveryOrderOutcome {
  readonly order: readonly MessageId[]
  /** The narration of each delivery, in the same order. An entry is empty if the handler produces no narration. */
  readonly finds: readonly string[]
  /** The milestones reached until the end of the run, such as "get returns v1". */
  readonly milestones: readonly Milestone[]
  /** The names of the properties that are violated at the end. */
  readonly broken: readonly string[]
}

/** The maximum number of messages to reorder. The number of orders is the factorial of this number. */
export const MAX_REORDERED_MESSAGES = 5
/**
 * The maximum number of steps to run after the reordered messages have arrived. If the run is still busy then, its
 * current state is used as the outcome.
 */
const MAX_STEPS = 5_000

/** Whether `order` keeps the messages of each channel in the order in which they are `scheduled`. */
const isFifoOrder = (order: readonly ReorderableMessage[], scheduled: readonly ReorderableMessage[]): boolean =>
  order.every((a, i) =>
    order.slice(i + 1).every((b) => a.from !== b.from || a.to !== b.to || scheduled.indexOf(a) < scheduled.indexOf(b)),
  )

/**
 * Tries every order in which the messages in flight at a step can arrive, for the what-if feature. Messages that are
 * sent later keep their normal delays.
 *
 * Periodic maintenance messages, such as heartbeats, are normally not reordered. They are included only if fewer than
 * two other messages are in flight.
 */
export class DeliveryOrderEnumerator<S, M, T, C> {
  /** The messages that are reordered, sorted by arrival time. */
  readonly messages: readonly ReorderableMessage[]
  /** The number of other messages in flight. They keep the scenario's normal delays. */
  readonly others: number
  readonly total: number
  readonly #protocol: Protocol<S, M, T, C>
  readonly #scenario: Scenario
  readonly #step: number
  readonly #orders: Iterator<ReorderableMessage[]>

  constructor(protocol: Protocol<S, M, T, C>, scenario: Scenario, step: number) {
    this.#protocol = protocol
    this.#scenario = { ...scenario, actions: actionsBeforeStep(scenario, step) }
    this.#step = step
    const { kernel } = this.#runToStep()
    const behavior = protocol.behavior(scenario)
    const all: (ReorderableMessage & { readonly due_us: number; readonly isAwaited: boolean })[] = []
    kernel.eachPending((event) => {
      if (event.kind !== 'message' || event.from === event.to) return
      const { id, from, to, due_us } = event
      const message = event.message as M
      const isAwaited = behavior.isBackground?.(message) !== true
      all.push({
        id,
        from,
        to,
        label: protocol.label(message, kernel),
        kind: kindOfHandlerInput(message),
        due_us,
        isAwaited,
      })
    })
    all.sort((a, b) => a.due_us - b.due_us || a.id - b.id)
    const awaited = all.filter(({ isAwaited }) => isAwaited)
    this.messages = (awaited.length > 1 ? awaited : all)
      .slice(0, MAX_REORDERED_MESSAGES)
      .map(({ id, from, to, label, kind }) => ({ id, from, to, label, kind }))
    this.others = all.length - this.messages.length
    const allOrders = permutationsOf(this.messages).filter(
      (order) => !scenario.network.fifo || isFifoOrder(order, this.messages),
    )
    this.total = allOrders.length
    this.#orders = allOrders.values()
  }

  /** Runs the next order and returns its outcome, or undefined after the last order. */
  next(): DeliveryOrderOutcome | undefined {
    const { done, value } = this.#orders.next()
    return done ? undefined : this.#follow(idsOfItems(value))
  }

  #runToStep(): ScenarioRun<S, M, T, C> {
    const run = new ScenarioRun(this.#protocol, this.#scenario)
    run.toEnd(this.#step)
    return run
  }

  #follow(order: readonly MessageId[]): DeliveryOrderOutcome {
    const run = this.#runToStep()
    const { kernel } = run
    const milestones: Milestone[] = []
    const finds: string[] = []
    const sentences: string[] = []
    const collect = ({ says, milestone }: StepNote) => {
      if (says !== undefined) sentences.push(sentenceToText(says))
      if (milestone !== undefined) milestones.push(milestone)
    }
    const narration = this.#protocol.narration?.facts
    const mark = (fact: Fact, node: Address) => collect(narration?.mark(fact, node) ?? {})
    const note = (fact: Fact, node: Address) => {
      narration?.describe(fact, node, kernel).forEach(collect)
      mark(fact, node)
    }
    const ended = (_: MessageId, lost?: string) => lost !== undefined && sentences.push('the message is lost')
    kernel.attach({ ...noopObserver<S>(), note, noteDetail: note, ended })
    for (const message of order) {
      run.add({ do: 'deliver', message, at_step: kernel.steps }, this.#scenario.actions.length)
      run.step()
      finds.push(sentences.splice(0).join('. '))
    }
    kernel.attach({ ...noopObserver<S>(), note: mark })
    const end = kernel.steps + MAX_STEPS
    while (!run.isSettled && kernel.steps < end && run.step());
    const suite = propertySuiteOf(this.#protocol, kernel)
    const verdicts = suite.check(kernel)
    const broken = suite.properties.filter((property, i) => {
      const verdict = verdicts[i]
      return (
        verdict !== undefined && isPropertyViolated({ ...property, kind: 'always' }, verdict, this.#scenario.config)
      )
    })
    return { order, finds, milestones, broken: namesOfItems(broken) }
  }
}
