import { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { Address, OperationId, ProtocolBehavior, TimerId } from '../../engine/kernel/role.ts'
import { type Microseconds, secondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { instructionsForAction } from '../../engine/run/run.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { type LiveScenarioDraft, parseLiveScenario } from './liveScenario.ts'

export interface LiveKernelHooks<M, T> {
  /** Sees each message between two nodes, and returns its delay. */
  delayOfMessage?(message: M, from: Address, to: Address, delay_us: Microseconds): Microseconds
  delayOfTimer?(timer: T, node: Address, delay_us: Microseconds): Microseconds
  onOperationStarted?(id: OperationId, description: unknown): void
  onOperationReturned?(id: OperationId, result: unknown): void
}

/**
 * A kernel that can run forever. Its scenario can be replaced while the nodes keep their states, and it reports
 * operations instead of logging them.
 */
export class LiveKernel<S, M, T, C, Action extends ScenarioAction = ScenarioAction> extends Kernel<S, M, T, C> {
  readonly #protocol: LabProtocol<S, M, T, C>
  readonly #hooks: LiveKernelHooks<M, T>
  readonly #current: { scenario: Scenario; behavior: ProtocolBehavior<S, M, T, C> }
  #lastOperation = 0

  constructor(protocol: LabProtocol<S, M, T, C>, draft: LiveScenarioDraft, hooks: LiveKernelHooks<M, T>) {
    const scenario = parseLiveScenario(protocol, draft)
    const current = { scenario, behavior: protocol.behavior(scenario) }
    const behavior: ProtocolBehavior<S, M, T, C> = {
      role: (address) => current.behavior.role(address),
      spawn: (address, command) => current.behavior.spawn(address, command),
      transit(message, network, from, to) {
        const delay_us = current.behavior.transit?.(message, network, from, to) ?? network.delay()
        return hooks.delayOfMessage?.(message, from, to, delay_us) ?? delay_us
      },
    }
    super(behavior, scenario.network, scenario.seed)
    this.#protocol = protocol
    this.#hooks = hooks
    this.#current = current
    for (const node of protocol.initialNodes(scenario, new RandomStream(scenario.seed, 'workload')))
      this.addNode(...node)
  }

  /** Runs the protocol's startup. It is not part of the constructor, because it already calls the hooks. */
  start(): void {
    for (const instruction of this.#protocol.script?.startupInstructions?.(this.#current.scenario, this) ?? [])
      this.execute(instruction)
  }

  /** Makes the nodes handle all later events with the settings of another scenario. */
  reconfigure(draft: LiveScenarioDraft): void {
    this.#current.scenario = parseLiveScenario(this.#protocol, draft)
    this.#current.behavior = this.#protocol.behavior(this.#current.scenario)
  }

  perform(action: Action): void {
    for (const instruction of instructionsForAction(action, this.#protocol, this.#current.scenario, this))
      this.execute(instruction)
  }

  runUntil(time_s: number): void {
    const until_us = secondsToMicroseconds(time_s)
    while (this.nextDue_us <= until_us) this.step()
    this.moveTo(until_us)
  }

  /** Restarts each pending timer for which `delayOf` returns a delay. */
  restartTimers(delayOf: (timer: T, node: Address) => Microseconds | undefined): void {
    const restarts: (() => void)[] = []
    this.eachPending((event) => {
      if (event.kind !== 'timer') return
      const delay_us = delayOf(event.timer as T, event.to)
      if (delay_us === undefined) return
      restarts.push(() => {
        this.cancelTimer(event.handle)
        this.setTimer(this.addressIndex.find(event.to) as number, event.timer as T, delay_us, 'background')
      })
    })
    for (const restart of restarts) restart()
  }

  override setTimer(at: number, timer: T, delay_us: Microseconds, kind: 'foreground' | 'background'): TimerId {
    const adjusted_us = this.#hooks.delayOfTimer?.(timer, this.addresses[at] as Address, delay_us) ?? delay_us
    return super.setTimer(at, timer, adjusted_us, kind)
  }

  override begin(_at: number, description: unknown): OperationId {
    const id = ++this.#lastOperation
    this.#hooks.onOperationStarted?.(id, description)
    return id
  }

  override reply(id: OperationId, result: unknown): void {
    this.#hooks.onOperationReturned?.(id, result)
  }
}
