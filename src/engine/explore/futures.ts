import type { MessageId } from '../kernel/instruction.ts'
import type { Milestone } from '../kernel/milestone.ts'
import { type Address, type Note, plain } from '../kernel/role.ts'
import { silentTap } from '../kernel/tap.ts'
import { wordOf } from '../run/eventNames.ts'
import type { Protocol } from '../run/protocol.ts'
import { Run } from '../run/run.ts'
import { actionsUpTo, type Scenario } from '../scenario/scenario.ts'
import { isBroken } from './property.ts'
import { orders } from './renaming.ts'

/** A message that may arrive sooner or later than others. */
export interface Traveller {
  readonly id: MessageId
  readonly from: Address
  readonly to: Address
  /** In the words of its capsule. */
  readonly label: string
  /** What its protocol calls such messages: `read`. */
  readonly kind: string
}

/** What comes of one order in which messages arrive. */
export interface Future {
  readonly order: readonly MessageId[]
  /** What each of them makes of its receiver, or finds there, in the same order. Empty where nothing is said. */
  readonly finds: readonly string[]
  /** The milestones on the way to the end, such as "get returns v1". */
  readonly milestones: readonly Milestone[]
  /** The properties that are broken at the end, by their names. */
  readonly broken: readonly string[]
}

/** Messages whose orders are tried: the number of orders is its factorial. */
export const MOST_TRAVELLERS = 5
/** A run that has not settled after so many steps is taken as it is. */
const MOST_STEPS = 5_000

/**
 * The futures of a moment: one for each order in which the messages in flight may arrive. Whatever is sent later travels as
 * it does in the scenario. Heartbeats and the like change places only where hardly anything else is in flight.
 */
export class Futures<S, M, T, C> {
  /** Those whose orders are tried, as they are due. */
  readonly travellers: readonly Traveller[]
  /** How many others there are, which travel as they do in the scenario. */
  readonly others: number
  readonly total: number
  readonly #protocol: Protocol<S, M, T, C>
  readonly #scenario: Scenario
  readonly #step: number
  readonly #orders: Iterator<Traveller[]>

  constructor(protocol: Protocol<S, M, T, C>, scenario: Scenario, step: number) {
    this.#protocol = protocol
    this.#scenario = { ...scenario, actions: actionsUpTo(scenario, step) }
    this.#step = step
    const { kernel } = this.#runToStep()
    const behaviour = protocol.behaviour(scenario)
    const all: (Traveller & { readonly due_us: number; readonly isAwaited: boolean })[] = []
    kernel.eachPending((event) => {
      if (event.kind !== 'message' || event.from === event.to) return
      const { id, from, to, due_us } = event
      const message = event.message as M
      const isAwaited = behaviour.isBackground?.(message) !== true
      all.push({ id, from, to, label: protocol.label(message), kind: wordOf(message), due_us, isAwaited })
    })
    all.sort((a, b) => a.due_us - b.due_us || a.id - b.id)
    const awaited = all.filter(({ isAwaited }) => isAwaited)
    this.travellers = (awaited.length > 1 ? awaited : all)
      .slice(0, MOST_TRAVELLERS)
      .map(({ id, from, to, label, kind }) => ({ id, from, to, label, kind }))
    this.others = all.length - this.travellers.length
    const every = orders(this.travellers)
    this.total = every.length
    this.#orders = every.values()
  }

  /** What comes of the next order; undefined after the last one. */
  next(): Future | undefined {
    const { done, value } = this.#orders.next()
    return done ? undefined : this.#follow(value.map(({ id }) => id))
  }

  #runToStep(): Run<S, M, T, C> {
    const run = new Run(this.#protocol, this.#scenario)
    run.toEnd(this.#step)
    return run
  }

  #follow(order: readonly MessageId[]): Future {
    const run = this.#runToStep()
    const { kernel } = run
    const milestones: Milestone[] = []
    const finds: string[] = []
    const said: string[] = []
    const announce = ({ says, milestone }: Note) => {
      if (says !== undefined) said.push(plain(says))
      if (milestone !== undefined) milestones.push(milestone)
    }
    const ended = (_: MessageId, lost?: string) => lost !== undefined && said.push('the message is lost')
    kernel.attach({ ...silentTap<S>(), explain: announce, announce, ended })
    for (const message of order) {
      run.add({ do: 'deliver', message, at_step: kernel.steps }, this.#scenario.actions.length)
      run.step()
      finds.push(said.splice(0).join('. '))
    }
    kernel.attach({ ...silentTap<S>(), announce })
    const end = kernel.steps + MOST_STEPS
    while (!run.isSettled && kernel.steps < end && run.step());
    const { suite } = this.#protocol
    const verdicts = suite.check(kernel)
    const broken = suite.properties.filter((property, i) => {
      const verdict = verdicts[i]
      return verdict !== undefined && isBroken({ ...property, kind: 'always' }, verdict, this.#scenario.config)
    })
    return { order, finds, milestones, broken: broken.map(({ name }) => name) }
  }
}
