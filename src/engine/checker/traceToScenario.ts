import type { PendingKernelEvent } from '../kernel/eventLoop.ts'
import type { Kernel } from '../kernel/kernel.ts'
import { noopObserver } from '../kernel/observer.ts'
import type { Address, OperationId } from '../kernel/role.ts'
import { isNodeUp } from '../kernel/world.ts'
import { areSeparatedByPartition } from '../network/partition.ts'
import { ScenarioRun } from '../run/run.ts'
import type { Scenario, ScenarioAction, TimerOfAction } from '../scenario/scenario.ts'
import { UserCodeError } from '../scenario/userCodeError.ts'
import { addToCount, isObjectOrArray } from '../text/collections.ts'
import type { ModelCheckTrace, ModelCheckTransition } from './modelCheckResult.ts'
import { isModelCheckerOperationId, modelCheckerOperationId } from './operationIds.ts'
import { type ModelCheckQuery, resolveModelCheckSpec } from './stateSpace.ts'
import { isEqualData } from './storage/plainData.ts'

/**
 * Converts a model checker trace into a scenario. The scenario repeats the original run up to the step where the search
 * started. Then it performs each transition of the trace as a user action. It ends after the last transition, so that
 * no later event can repair the violation. The trace of a `UserCodeErrorDuringModelCheck` gives a scenario that ends with that error.
 */
export function convertTraceToScenario<S, M, T, C>(
  query: ModelCheckQuery<S, M, T, C>,
  trace: ModelCheckTrace<M, T>,
): { readonly scenario: Scenario; readonly steps: number } {
  const { protocol, scenario, settles } = query
  const { steps } = query.run.kernel
  const planned = new Set(query.run.planned)
  const before = scenario.actions.filter((action) =>
    action.at_step === undefined ? !planned.has(action) : action.at_step < steps,
  )
  const choices = trace.choices.length === 0 ? [] : [...choicesBeforeSearch(query), ...trace.choices]
  const start: Scenario = { ...scenario, actions: before, ...(choices.length > 0 ? { choices } : {}) }
  // The trace may continue past the scenario's end time.
  const run = new ScenarioRun(
    protocol,
    start.until_ms === undefined ? start : { ...start, until_ms: Number.MAX_SAFE_INTEGER },
  )
  run.toEnd(steps)
  const { kernel } = run
  const { isFullyAsynchronous, isFifo = false } = resolveModelCheckSpec(query)
  const translator = new TraceTranslator(kernel, trace.addresses, protocol.label, isFifo)
  const actions = [...before]
  // Turn off random loss and duplication, because the trace lists all of its own faults.
  if (scenario.network.loss + scenario.network.duplication > 0) {
    kernel.execute({ do: 'steady' })
    actions.push({ do: 'steady', at_step: steps })
  }
  let hasFailed = false
  const stepUserAction = () => {
    try {
      return run.stepUserAction()
    } catch (error) {
      if (!(error instanceof UserCodeError)) throw error
      hasFailed = true
      return true
    }
  }
  /** Performs an action and adds it to the scenario. An action that has no effect is not added. */
  const perform = (wanted: ScenarioAction) => {
    const action: ScenarioAction = { ...wanted, at_step: kernel.steps }
    run.add(action, actions.length)
    if (!stepUserAction()) return
    actions.push(action)
    while (!hasFailed && stepUserAction());
    while (settles === true && !run.isSettled && run.step());
  }
  for (const transition of trace.transitions) {
    if (transition.do === 'start') {
      stepUserAction()
      continue
    }
    perform(translator.actionOf(transition))
    if (isFullyAsynchronous) continue
    // The model checker permanently discards messages to a crashed or unreachable node, so the replay must drop them
    // too.
    if (transition.do === 'act' && DISCONNECTING_ACTIONS.includes(transition.action.do) && settles !== true)
      for (const message of translator.lost()) perform({ do: 'drop', message })
  }
  return { scenario: { ...start, actions, until_ms: kernel.now_us / 1000 }, steps: kernel.steps }
}

/** After one of these actions, a message in flight may be unable to reach its receiver. */
const DISCONNECTING_ACTIONS = ['crash', 'partition']

/** Returns the random choices that the nodes made before the search started. */
function choicesBeforeSearch<S, M, T, C>({ protocol, scenario, run }: ModelCheckQuery<S, M, T, C>): number[] {
  const choices: number[] = []
  const replay = new ScenarioRun(protocol, scenario)
  replay.kernel.attach({ ...noopObserver<S>(), chose: (choice) => choices.push(choice) })
  replay.toEnd(run.kernel.steps)
  return choices
}

/**
 * Finds the messages, timers and operations of a model checker trace in a real run. Their ids differ: the model checker
 * numbers operations per node, and a real run numbers them in the order in which they start.
 */
class TraceTranslator<S, M, T, C> {
  readonly #kernel: Kernel<S, M, T, C>
  readonly #label: (message: M) => string
  readonly #first: number
  readonly #isFifo: boolean
  readonly #addresses: readonly Address[]

  constructor(
    kernel: Kernel<S, M, T, C>,
    addresses: readonly Address[],
    label: (message: M) => string,
    isFifo: boolean,
  ) {
    this.#isFifo = isFifo
    this.#addresses = addresses
    this.#kernel = kernel
    this.#label = label
    this.#first = kernel.operations.length
  }

  actionOf(transition: Exclude<ModelCheckTransition<M, T>, { do: 'start' }>): ScenarioAction {
    switch (transition.do) {
      case 'act':
        return transition.action
      case 'fire':
        return { do: 'fire', node: transition.node, timer: this.#translated(transition.timer) as TimerOfAction }
      default:
        return { do: transition.do, message: this.#find(transition) }
    }
  }

  /** Returns the messages that would be lost if they arrived now. */
  lost(): number[] {
    const { networkPartition } = this.#kernel
    const lost: number[] = []
    this.#kernel.eachPending((event) => {
      if (event.kind !== 'message') return
      const isDown = !isNodeUp(this.#kernel, event.to)
      if (isDown || areSeparatedByPartition(networkPartition, event.from, event.to)) lost.push(event.id)
    })
    return lost
  }

  /**
   * Finds a message in flight by its content. Falls back to its label, because request numbers may differ from those in
   * the model checker.
   */
  #find({ from, to, message }: { from: Address; to: Address; message: M }): number {
    const between: Extract<PendingKernelEvent, { kind: 'message' }>[] = []
    this.#kernel.eachPending((event) => {
      if (event.kind === 'message' && event.from === from && event.to === to) between.push(event)
    })
    if (this.#isFifo) between.sort((a, b) => a.due_us - b.due_us || a.id - b.id)
    const content = this.#translated(message)
    const label = this.#label(message)
    const found =
      between.find((item) => isEqualData(item.message, content)) ??
      between.find((item) => this.#label(item.message as M) === label)
    if (found === undefined) throw new Error(`No message ${label} is in flight from ${from} to ${to}`)
    return found.id
  }

  #translated(value: unknown): unknown {
    if (isModelCheckerOperationId(value)) return this.#operations.get(value as number) ?? value
    // An operation id can also appear at the end of a string. For example, HDFS names a writer "write 3".
    if (typeof value === 'string')
      return value.replace(/(?<= )\d+$/, (id) =>
        isModelCheckerOperationId(Number(id)) ? String(this.#translated(Number(id))) : id,
      )
    if (!isObjectOrArray(value)) return value
    if (Array.isArray(value)) return value.map((item) => this.#translated(item))
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, this.#translated(inner)]))
  }

  /** Maps model checker ids to real ids, for each operation that has started since the start of the trace. */
  get #operations(): ReadonlyMap<OperationId, OperationId> {
    const { operations } = this.#kernel
    const counts = new Map<unknown, number>()
    return new Map(
      operations.slice(this.#first).map(({ id, node }) => {
        const count = addToCount(counts, node)
        return [modelCheckerOperationId(this.#addresses.indexOf(node), count), id]
      }),
    )
  }
}
