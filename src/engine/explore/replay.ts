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
 * A scenario that runs as an exploration found it: what happened first, and then each event by hand, right after the one
 * before. It ends there: nothing comes that could mend what is broken.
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
  // The way may lead past the time at which the scenario ends.
  const run = new Run(protocol, start.until_ms === undefined ? start : { ...start, until_ms: Number.MAX_SAFE_INTEGER })
  run.toEnd(steps)
  const { kernel } = run
  const actual = new Actual(kernel, way.addresses, protocol.label)
  const actions = [...before]
  // The way has no losses but its own.
  if (scenario.network.loss + scenario.network.duplication > 0) {
    kernel.execute({ do: 'steady' })
    actions.push({ do: 'steady', at_step: steps })
  }
  /** An action that has nothing to do here is no step, and not needed. */
  const perform = (wanted: Action) => {
    const action: Action = { ...wanted, at_step: kernel.steps }
    run.add(action, actions.length)
    if (!run.stepByHand()) return
    actions.push(action)
    while (run.stepByHand());
    while (settles === true && !run.isSettled && run.step());
  }
  for (const happening of way.happenings) {
    perform(actual.actionOf(happening))
    // What was on its way to a node that is down, or cut off, is lost to the exploration for good.
    if (happening.do === 'act' && PARTS_NODES.includes(happening.action.do) && settles !== true)
      for (const message of actual.lost()) perform({ do: 'drop', message })
  }
  return { scenario: { ...start, actions, until_ms: kernel.now_us / 1000 }, steps: kernel.steps }
}

/** After these a message may have nobody to arrive at. */
const PARTS_NODES = ['crash', 'fail', 'partition']

/** What nodes have chosen before the exploration began. */
function choicesUntil<S, M, T, C>({ protocol, scenario, run }: Question<S, M, T, C>): number[] {
  const choices: number[] = []
  const again = new Run(protocol, scenario)
  again.kernel.attach({ ...silentTap<S>(), chose: (choice) => choices.push(choice) })
  again.toEnd(run.kernel.steps)
  return choices
}

/** Finds what an exploration speaks of in a run, where operations have numbers in the order of their beginnings. */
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

  /** The messages that would be lost if they arrived now. */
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

  /** Requests may have other numbers than in the exploration: then the message is known by its words. */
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

  /** The number of each operation that has begun since, by its name in the exploration. */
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
