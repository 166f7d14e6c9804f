import { bisector } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { LiveNodeCondition, LiveSettings } from './liveTopic.ts'
import type { LiveSample } from './MeasurementWindow.ts'

/** A node that the user can crash, slow down or recover. */
export interface LiveNode {
  readonly id: string
  readonly condition: LiveNodeCondition
}

/** A message that the figure shows as a moving dot. Only a sample of all messages is shown. */
export interface LiveTrip {
  readonly from: string
  readonly to: string
  readonly kind: 'request' | 'reply' | 'lost'
  /** The duration of the animation in real time. */
  readonly duration_ms: number
  readonly label?: string
}

/** A failure that the user can open as a run. */
export interface LiveIncident {
  readonly at_s: number
  /** A few words for the figure, such as "stale: v369". */
  readonly label?: string
  readonly text: string
  /** A scenario file in which the same failure occurs. */
  readonly scenario: { readonly lab: string; readonly title: string }
}

/** A slow node needs this many times as long as a normal node. */
export const LIVE_SLOWDOWN_FACTOR = 8
const MAX_UNREPORTED_TRIPS = 16

interface PlannedAction {
  readonly at_s: number
  run(): void
}

const byTime = bisector((action: PlannedAction) => action.at_s)

/**
 * A protocol under an endless workload. A subclass plans the workload, measures the outcomes and describes the figure.
 * The same seed gives the same history, however the time is divided into calls of `advanceTo`.
 */
export abstract class LiveSystem<Name extends string = string, Figure = unknown> {
  now_s = 0
  settings: LiveSettings<Name>
  incident: LiveIncident | undefined
  protected readonly seed: number
  protected readonly random: RandomStream
  readonly #conditions = new Map<string, LiveNodeCondition>()
  readonly #agenda: PlannedAction[] = []
  #sample = new Map<string, number[]>()
  #trips: LiveTrip[] = []

  constructor(settings: LiveSettings<Name>, seed: number) {
    this.settings = settings
    this.seed = seed
    this.random = new RandomStream(seed, 'problem/live')
  }

  abstract figure(): Figure
  protected abstract nodeIds(): readonly string[]
  protected abstract runProtocolUntil(time_s: number): void
  protected abstract onSettingsChanged(before: LiveSettings<Name>): void
  protected abstract onConditionChanged(node: string, before: LiveNodeCondition): void

  nodes(): LiveNode[] {
    return this.nodeIds().map((id) => ({ id, condition: this.conditionOf(id) }))
  }

  advanceTo(time_s: number): void {
    for (let next = this.#agenda[0]; next !== undefined && next.at_s <= time_s; next = this.#agenda[0]) {
      this.#agenda.shift()
      this.runProtocolUntil(next.at_s)
      this.now_s = next.at_s
      next.run()
    }
    this.runProtocolUntil(time_s)
    this.now_s = time_s
  }

  changeSettings(settings: LiveSettings<Name>): void {
    const before = this.settings
    this.settings = settings
    this.onSettingsChanged(before)
  }

  conditionOf(node: string): LiveNodeCondition {
    return this.#conditions.get(node) ?? 'up'
  }

  setCondition(node: string, condition: LiveNodeCondition): void {
    const before = this.conditionOf(node)
    if (condition === before) return
    this.#conditions.set(node, condition)
    this.onConditionChanged(node, before)
  }

  /** Crashes all nodes of one of the topic's `groups`. Returns whether that changed anything. */
  crashGroup?(group: string): boolean

  /** Returns the values that were measured since the last call. */
  takeSample(): LiveSample {
    const sample = this.#sample
    this.#sample = new Map()
    return sample
  }

  takeTrips(): readonly LiveTrip[] {
    return this.#trips.splice(0)
  }

  /** Returns a random node with this condition, if there is one. */
  pickNode(condition: LiveNodeCondition): string | undefined {
    return this.pick(this.nodeIds().filter((id) => this.conditionOf(id) === condition))
  }

  protected pick<Item>(items: readonly Item[]): Item | undefined {
    return items.length === 0 ? undefined : items[this.random.below(items.length)]
  }

  protected randomBetween(min: number, max: number): number {
    return min + (max - min) * this.random.float()
  }

  /** Returns the time until the next event of a Poisson process. */
  protected randomGap(perSecond: number): number {
    return -Math.log(1 - this.random.float()) / perSecond
  }

  protected slowdownOf(node: unknown): number {
    return this.conditionOf(String(node)) === 'slow' ? LIVE_SLOWDOWN_FACTOR : 1
  }

  /** Returns the scenario action that follows from a new condition, if the node has crashed or recovered. */
  protected crashOrRecovery(node: string, before: LiveNodeCondition): 'crash' | 'recover' | undefined {
    if (before === 'down') return 'recover'
    return this.conditionOf(node) === 'down' ? 'crash' : undefined
  }

  protected after(delay_s: number, run: () => void): void {
    const at_s = this.now_s + delay_s
    this.#agenda.splice(byTime.right(this.#agenda, at_s), 0, { at_s, run })
  }

  protected repeat(nextDelay_s: () => number, run: () => void): void {
    this.after(nextDelay_s(), () => {
      run()
      this.repeat(nextDelay_s, run)
    })
  }

  /** Calls `run` at even intervals. A change of the rate takes effect at once. */
  protected atRate(perSecond: () => number, run: () => void): void {
    let due = 0
    this.repeat(
      () => 1,
      () => {
        for (due += perSecond(); due >= 1; due--) run()
      },
    )
  }

  protected measure(name: string, value: number | boolean): void {
    getOrCompute(this.#sample, name, (): number[] => []).push(Number(value))
  }

  protected showTrip(trip: LiveTrip): void {
    if (this.#trips.push(trip) > MAX_UNREPORTED_TRIPS) this.#trips.shift()
  }
}
