import type { Instruction } from '../kernel/instruction.ts'
import { Kernel } from '../kernel/kernel.ts'
import { type Milestone, markMilestone } from '../kernel/milestone.ts'
import { RandomStream } from '../kernel/random.ts'
import { fromMilliseconds, fromSeconds, type Microseconds } from '../kernel/time.ts'
import type { World } from '../kernel/world.ts'
import type { Action, Scenario } from '../scenario/scenario.ts'
import { commonInstruction } from './commonActions.ts'
import type { Protocol } from './protocol.ts'
import type { SkippedAction } from './skippedActions.ts'

/** What the steps of an action are known by. */
interface Label {
  /** The mark of the action, until the first of its steps has got it. */
  mark: Milestone | undefined
  /** Its place among the scenario's actions; undefined for what nodes do by themselves at the start. */
  readonly action: number | undefined
  /** Whether the action counts as skipped unless one of its instructions takes effect. */
  awaitsEffect?: boolean
}

/** An action with its place among the scenario's actions. */
interface Placed {
  readonly action: Action
  readonly index: number
}

/** An instruction that an action gives. */
interface Given<C> {
  readonly instruction: Instruction<C>
  readonly label: Label
}

/** Time that an action lets pass before the next one may happen. */
interface Wait {
  readonly until_us: Microseconds
  readonly duration_us: Microseconds
  readonly label: Label
}

/**
 * One run of a scenario: the kernel, and the script that gives it the scenario's actions in time.
 *
 * An action without a time waits until the one before has settled. One that stands for several instructions
 * (`"node": "all"`) gives them one after the other, each when the one before has settled; with `at_ms` it
 * gives them all at that time.
 */
export class Run<S, M, T, C> {
  readonly kernel: Kernel<S, M, T, C>
  readonly #protocol: Protocol<S, M, T, C>
  readonly #scenario: Scenario
  readonly #planned: readonly Placed[]
  readonly #placed: Map<number, Placed[]>
  readonly #until_us: Microseconds
  /** The mark of the action whose first step is being executed. */
  mark: Milestone | undefined
  /** The action that gives the step that is being executed, by its place; undefined where it goes on by itself. */
  action: number | undefined
  /** Whether the current step is one of several simultaneous crashes, and not the last. Invariants skip such steps. */
  hasMoreSimultaneousCrashes = false
  /** The actions that were due and have had no effect so far, by their indices. */
  readonly #withoutEffect = new Map<number, SkippedAction>()
  #next = 0
  /** What the action that is being done makes happen still. */
  #ready: Iterator<Given<C>, undefined> | undefined
  /** The first of it. One is taken ahead, so that it is known when the action has nothing left. */
  #nextReady: Given<C> | undefined
  #urgent: readonly Given<C>[] = []
  #nextUrgent = 0
  #atOnce = false
  #lastActed_us: Microseconds = 0
  /** In the order in which they end. */
  #waits: Wait[] = []

  constructor(protocol: Protocol<S, M, T, C>, scenario: Scenario) {
    this.#protocol = protocol
    this.#scenario = scenario
    this.kernel = new Kernel(
      protocol.behaviour(scenario),
      scenario.network,
      scenario.seed,
      (operation, world) => protocol.judge?.(operation, world),
      scenario.choices,
    )
    this.kernel.config = scenario.config
    for (const [address, state] of protocol.population(scenario, new RandomStream(scenario.seed, 'workload'))) {
      this.kernel.addNode(address, state)
    }
    const opening = protocol.opening?.(scenario, this.kernel) ?? []
    this.#urgent = Array.from(opening, (instruction) => ({
      instruction,
      label: { mark: undefined, action: undefined },
    }))
    const actions = scenario.actions.map((action, index): Placed => ({ action, index }))
    this.#planned = actions.filter(({ action }) => action.at_step === undefined)
    this.#placed = placedByStep(actions)
    this.#until_us = scenario.until_ms === undefined ? Number.POSITIVE_INFINITY : fromMilliseconds(scenario.until_ms)
  }

  /** Whether nothing is under way of what was done and what it set going. */
  get isSettled(): boolean {
    return this.kernel.settled && !this.isIntervening
  }

  /** The actions whose turn has not come, in their order, without those made by hand. */
  get planned(): readonly Action[] {
    return this.#planned.slice(this.#next).map(({ action }) => action)
  }

  /** Whether what was done by hand has steps left. */
  get isIntervening(): boolean {
    return this.#urgent[this.#nextUrgent] !== undefined
  }

  /** The actions that found nothing to act on and, if the run has ended, the actions that never became due. */
  skippedActions(hasEnded: boolean): SkippedAction[] {
    const inProgress = new Set(
      [this.#nextReady, ...this.#urgent.slice(this.#nextUrgent)].map((given) => given?.label.action),
    )
    const started = [...this.#withoutEffect.values()]
    const notDue = hasEnded
      ? [
          ...started.filter(({ index }) => inProgress.has(index)),
          ...this.#planned.slice(this.#next),
          ...[...this.#placed.values()].flat(),
        ]
      : []
    return [
      ...started.filter(({ index }) => !inProgress.has(index)),
      ...notDue.map(({ action, index }) => ({ action, index, step: undefined })),
    ].sort((a, b) => a.index - b.index)
  }

  /** Executes one step of what was done by hand. False where nothing is left of it. */
  stepByHand(): boolean {
    return this.#intervene()
  }

  /** Executes one step. False when the run has ended. */
  step(): boolean {
    return this.#intervene() || this.#startOnDemand() || this.#act() || this.#continue()
  }

  /** Runs to the end, or until `limit` steps are done. Returns whether the end was reached. */
  toEnd(limit = Number.POSITIVE_INFINITY): boolean {
    while (this.kernel.steps < limit) if (!this.step()) return true
    return false
  }

  /**
   * An action by hand after the step that is now the last, as if it had been in the scenario from the start.
   *
   * @param index its place among the scenario's actions.
   */
  add(action: Action, index: number): void {
    const { steps } = this.kernel
    this.#placed.set(steps, [...(this.#placed.get(steps) ?? []), { action, index }])
  }

  /** Interventions that were made after the step that is now the last. They wait for nothing. */
  #intervene(): boolean {
    const actions = this.#placed.size > 0 ? this.#placed.get(this.kernel.steps) : undefined
    if (actions !== undefined) {
      this.#placed.delete(this.kernel.steps)
      for (const { action } of actions) this.kernel.moveTo(fromMilliseconds(action.at_ms ?? 0))
      const given = actions.flatMap((one) => [...this.#given(one)])
      this.#urgent = [...given, ...this.#urgent.slice(this.#nextUrgent)]
      this.#nextUrgent = 0
    }
    for (;;) {
      const next = this.#urgent[this.#nextUrgent]
      if (next === undefined) return false
      this.#nextUrgent++
      if (this.#perform(next)) return true
    }
  }

  #startOnDemand(): boolean {
    const instruction = this.kernel.settled ? this.#protocol.whenSettled?.(this.kernel, this.#scenario) : undefined
    return instruction !== undefined && this.kernel.execute(instruction)
  }

  /** The scenario's own actions, as far as their time has come. */
  #act(): boolean {
    for (;;) {
      const wait = this.#waits[0]
      if (wait !== undefined) {
        if (this.kernel.nextDue_us <= wait.until_us || wait.until_us > this.#until_us) return false
        return this.#endWait(wait)
      }
      const ready = this.#nextReady
      if (ready !== undefined) {
        if (!this.#atOnce && !this.kernel.settled && !this.#givesUp) return false
        const isStep = this.#perform(ready)
        this.#nextReady = this.#ready?.next().value
        if (isStep) return true
        continue
      }
      const planned = this.#planned[this.#next]
      if (planned === undefined) return false
      const { action } = planned
      if (action.at_ms !== undefined) {
        const at_us = Math.max(fromMilliseconds(action.at_ms), this.kernel.now_us)
        if (at_us > this.#until_us || this.kernel.nextDue_us <= at_us) return false
        this.kernel.advanceTo(at_us)
      } else if (!this.kernel.settled && !this.#givesUp) return false
      this.#next++
      this.#atOnce = action.at_ms !== undefined
      this.#ready = this.#given(planned)
      this.#nextReady = this.#ready.next().value
    }
  }

  /** Lets the world go on by itself, until the scenario has nothing left to wait for. */
  #continue(): boolean {
    const { kernel } = this
    const waitsForTime = this.#until_us !== Number.POSITIVE_INFINITY
    if (waitsForTime && kernel.nextDue_us > this.#until_us) return false
    if (waitsForTime || this.#waits.length > 0 || this.#next < this.#planned.length) return kernel.step()
    const isDone = kernel.settled && this.#protocol.unfinished?.(kernel) !== true
    return !isDone && !this.#givesUp && kernel.step()
  }

  get #givesUp(): boolean {
    const { kernel } = this
    return this.#protocol.givesUp?.(kernel, kernel.now_us - this.#lastActed_us, this.#scenario) === true
  }

  #perform({ instruction, label }: Given<C>): boolean {
    if (instruction.do === 'advance') {
      const { duration_us } = instruction
      this.#waits.push({ until_us: this.kernel.now_us + duration_us, duration_us, label })
      this.#waits.sort((a, b) => a.until_us - b.until_us)
      this.#noteEffect(label)
      return false
    }
    return this.#execute(instruction, label)
  }

  #endWait({ until_us, duration_us, label }: Wait): boolean {
    this.#waits.shift()
    this.kernel.advanceTo(until_us)
    return this.#execute({ do: 'advance', duration_us }, label)
  }

  #execute(instruction: Instruction<C>, label: Label): boolean {
    this.#lastActed_us = this.kernel.now_us
    this.mark = label.mark
    this.action = label.action
    this.hasMoreSimultaneousCrashes = instruction.do === 'crash' && instruction.note?.routine === true
    const isIdleHeal = instruction.do === 'heal' && this.kernel.networkPartition === undefined
    const isStep = this.kernel.execute(instruction)
    this.hasMoreSimultaneousCrashes = false
    this.mark = undefined
    this.action = undefined
    if (isStep) label.mark = undefined
    if ((isStep && !isIdleHeal) || instruction.do === 'steady') this.#noteEffect(label)
    return isStep
  }

  #noteEffect(label: Label): void {
    if (!label.awaitsEffect) return
    label.awaitsEffect = false
    this.#withoutEffect.delete(label.action as number)
  }

  *#given({ action, index }: Placed): Generator<Given<C>, undefined> {
    const mark = action.mark === undefined ? undefined : markMilestone(action.mark, action.mark_id)
    const isSkipped = this.#protocol.skipsAction?.(action, this.kernel)
    if (isSkipped !== false) this.#withoutEffect.set(index, { action, index, step: this.kernel.steps })
    const label = { mark, action: index, awaitsEffect: isSkipped === undefined }
    const instructions = instructionsOf(action, this.#protocol, this.#scenario, this.kernel)
    for (const instruction of instructions) yield { instruction, label }
    return undefined
  }
}

/** What an action makes happen in the world as it is. */
export function instructionsOf<S, M, T, C>(
  action: Action,
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  world: World<S>,
): Iterable<Instruction<C>> {
  if (action.do === 'advance') return [{ do: 'advance', duration_us: fromSeconds(action.seconds as number) }]
  // "all" is a lab's own word, unless a node has that name.
  const mayMeanMany =
    action.node === 'all' || (protocol.hasMachines && action.node !== undefined && action.do !== 'fire')
  const meansMany = mayMeanMany && world.status(action.node) === undefined
  const common = meansMany ? undefined : commonInstruction(action)
  if (common === undefined) return protocol.instructions(action, world, scenario)
  if (common.do === 'recover') return [common, ...(protocol.missedWhileDown?.(common.node, world) ?? [])]
  if (common.do !== 'crash') return [common]
  const says = protocol.crashMeans?.(common.node, world)
  return [says === undefined ? common : { ...common, note: { says } }]
}

function placedByStep(actions: readonly Placed[]): Map<number, Placed[]> {
  const placed = new Map<number, Placed[]>()
  for (const one of actions) {
    const { at_step } = one.action
    if (at_step === undefined) continue
    placed.set(at_step, [...(placed.get(at_step) ?? []), one])
  }
  return placed
}
