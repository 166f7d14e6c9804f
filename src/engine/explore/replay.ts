import type { Kernel, Pending } from '../kernel/kernel.ts'
import type { Address, OperationId } from '../kernel/role.ts'
import { silentTap } from '../kernel/tap.ts'
import { separates } from '../network/partition.ts'
import { Run } from '../run/run.ts'
import type { Action, Scenario } from '../scenario/scenario.ts'
import { canonicalText } from '../text/canonical.ts'
import { isOperationName, operationName } from './cells.ts'
import type { Way } from './explorer.ts'
import type { Question } from './space.ts'
import type { Happening } from './successors.ts'

/**
 * Converts a model checker trace into a scenario. The scenario repeats the run up to the start of the search, and then
 * performs each transition as a user action. It ends there, so that no later event can repair the violation.
 */
export function replayOf<S, M, T, C>(
  question: Question<S, M, T, C>,
  way: Way<M, T>,
): { readonly scenario: Scenario; readonly steps: number } {
  const { protocol, scenario, settles } = question
  const { steps } = question.run.kernel
  const planned = new Set(question.run.planned)
  const before = scenario.actions.filter((action) =>
    action.at_step === undefined ? !planned.has(action) : action.at_step < steps,
  )
  const choices = way.choices.length === 0 ? [] : [...choicesUntil(question), ...way.choices]
  const start: Scenario = { ...scenario, actions: before, ...(choices.length > 0 ? { choices } : {}) }
  // The trace may continue past the scenario's end time.
  const run = new Run(protocol, start.until_ms === undefined ? start : { ...start, until_ms: Number.MAX_SAFE_INTEGER })
  run.toEnd(steps)
  const { kernel } = run
  const actual = new Actual(kernel, way.addresses, protocol.label)
  const actions = [...before]
  // Turn off random loss and duplication, because the trace lists all of its own faults.
  if (scenario.network.loss + scenario.network.duplication > 0) {
    kernel.execute({ do: 'steady' })
    actions.push({ do: 'steady', at_step: steps })
  }
  /** An action that has no effect here produces no step, so it is omitted. */
  const perform = (wanted: Action) => {
    const action: Action = { ...wanted, at_step: kernel.steps }
    run.add(action, actions.length)
    if (!run.stepUserAction()) return
    actions.push(action)
    while (run.stepUserAction());
    while (settles === true && !run.isSettled && run.step());
  }
  for (const happening of way.transitions) {
    perform(actual.actionOf(happening))
    // The model checker permanently discards messages to a crashed or unreachable node, so the replay must drop them
    // too.
    if (happening.do === 'act' && PARTS_NODES.includes(happening.action.do) && settles !== true)
      for (const message of actual.lost()) perform({ do: 'drop', message })
  }
  return { scenario: { ...start, actions, until_ms: kernel.now_us / 1000 }, steps: kernel.steps }
}

/** After one of these actions, a message in flight may be unable to reach its receiver. */
const PARTS_NODES = ['crash', 'fail', 'partition']

/** Returns the random choices that the nodes made before the search started. */
function choicesUntil<S, M, T, C>({ protocol, scenario, run }: Question<S, M, T, C>): number[] {
  const choices: number[] = []
  const again = new Run(protocol, scenario)
  again.kernel.attach({ ...silentTap<S>(), chose: (choice) => choices.push(choice) })
  again.toEnd(run.kernel.steps)
  return choices
}

/**
 * Translates the model checker's messages, timers and operation ids to those of a real run, which numbers operations in
 * starting order.
 */
class Actual<S, M, T, C> {
  readonly #kernel: Kernel<S, M, T, C>
  readonly #label: (message: M) => string
  readonly #first: number
  readonly #addresses: readonly Address[]

  constructor(kernel: Kernel<S, M, T, C>, addresses: readonly Address[], label: (message: M) => string) {
    this.#addresses = addresses
    this.#kernel = kernel
    this.#label = label
    this.#first = kernel.operations.length
  }

  actionOf(happening: Happening<M, T>): Action {
    switch (happening.do) {
      case 'act':
        return happening.action
      case 'fire':
        return { do: 'fire', node: happening.node, timer: this.#translated(happening.timer) }
      default:
        return { do: happening.do, message: this.#find(happening) }
    }
  }

  /** Returns the messages that would be lost if they arrived now. */
  lost(): number[] {
    const { networkPartition } = this.#kernel
    const lost: number[] = []
    this.#kernel.eachPending((event) => {
      if (event.kind !== 'message') return
      const isDown = this.#kernel.status(event.to) !== 'up'
      if (isDown || separates(networkPartition, event.from, event.to)) lost.push(event.id)
    })
    return lost
  }

  /**
   * Finds a message in flight by its content. Falls back to its label, because request numbers may differ from those in
   * the model checker.
   */
  #find({ from, to, message }: { from: Address; to: Address; message: M }): number {
    const between: Extract<Pending, { kind: 'message' }>[] = []
    this.#kernel.eachPending((event) => {
      if (event.kind === 'message' && event.from === from && event.to === to) between.push(event)
    })
    const text = canonicalText(this.#translated(message))
    const words = this.#label(message)
    const found =
      between.find((one) => canonicalText(one.message) === text) ??
      between.find((one) => this.#label(one.message as M) === words)
    if (found === undefined) throw new Error(`No message ${words} is in flight from ${from} to ${to}`)
    return found.id
  }

  #translated(value: unknown): unknown {
    if (isOperationName(value)) return this.#operations.get(value as number) ?? value
    if (typeof value !== 'object' || value === null) return value
    if (Array.isArray(value)) return value.map((item) => this.#translated(item))
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, this.#translated(inner)]))
  }

  /** Maps model checker ids to real ids, for each operation that has started since the start of the trace. */
  get #operations(): ReadonlyMap<OperationId, OperationId> {
    const { operations } = this.#kernel
    const counts = new Map<unknown, number>()
    return new Map(
      operations.slice(this.#first).map(({ id, node }) => {
        const count = (counts.get(node) ?? 0) + 1
        counts.set(node, count)
        return [operationName(this.#addresses.indexOf(node), count), id]
      }),
    )
  }
}
