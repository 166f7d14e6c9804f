import type { KernelInstruction } from '../kernel/instruction.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { Protocol } from '../run/protocol.ts'
import { instructionsForAction } from '../run/run.ts'
import type { Scenario, ScenarioAction } from '../scenario/scenario.ts'
import type { ModelCheckerActions } from './checkerScript.ts'
import type { ModelCheckSpec } from './modelCheckSpec.ts'
import { type NodeEventExecutor, prependChoicesToSuccessors, type SuccessorState } from './nodeInputs.ts'
import { FIRST_ACTION_COUNT_SLOT, PARTITION_SLOT, type StateVector } from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'

type InstructionCache<C> = Map<ScenarioAction, Map<Microseconds, readonly KernelInstruction<C>[]>>

/** Executes scenario actions and kernel instructions on a model checker state. */
export class ModelCheckActionExecutor<S, M, T, C> {
  readonly #protocol: Protocol<S, M, T, C>
  readonly #scenario: Scenario
  readonly #spec: ModelCheckSpec<S, M, T>
  readonly #script: ModelCheckerActions
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  readonly #inputs: NodeEventExecutor<S, M, T, C>
  /** Caches the instructions of actions that do not depend on the state, by action and then by time. */
  readonly #instructions: Record<'act' | 'may', InstructionCache<C>> = { act: new Map(), may: new Map() }
  /** Caches the integer id of each command, because looking the id up requires hashing the whole command. */
  readonly #commandIds = new WeakMap<KernelInstruction<C>, number>()

  constructor(
    protocol: Protocol<S, M, T, C>,
    scenario: Scenario,
    spec: ModelCheckSpec<S, M, T>,
    script: ModelCheckerActions,
    stateCodec: StateVectorCodec<S, M, T, C>,
    inputs: NodeEventExecutor<S, M, T, C>,
  ) {
    this.#protocol = protocol
    this.#scenario = scenario
    this.#spec = spec
    this.#script = script
    this.#stateCodec = stateCodec
    this.#inputs = inputs
  }

  actionOf(vector: StateVector, kind: 'act' | 'may' | 'crash' | 'recover', target: number): ScenarioAction {
    if (kind === 'crash' || kind === 'recover') return { do: kind, node: this.#stateCodec.address(target) }
    const { parts, may } = this.#script
    return (
      kind === 'may' ? may[target] : parts[target]?.actions[vector[FIRST_ACTION_COUNT_SLOT + target] as number]
    ) as ScenarioAction
  }

  act(vector: StateVector, kind: 'act' | 'may', target: number): readonly SuccessorState[] {
    const instructions = this.#instructionsOf(vector, kind, target)
    if (instructions === undefined && !(kind === 'act' && this.#canSkip(vector, target))) return []
    const begun =
      kind === 'act'
        ? vector.with(FIRST_ACTION_COUNT_SLOT + target, (vector[FIRST_ACTION_COUNT_SLOT + target] as number) + 1)
        : vector
    let successors: readonly SuccessorState[] = [{ row: begun, choices: [] }]
    for (const instruction of instructions ?? []) {
      const executed: SuccessorState[] = []
      for (const next of successors)
        executed.push(...prependChoicesToSuccessors(next, this.execute(next.row, instruction)))
      successors = executed
    }
    return successors
  }

  /**
   * Whether the checker may skip an action that cannot run now, such as a command at a crashed node. A normal run also
   * skips this action. Otherwise it would block the node's later actions forever.
   */
  #canSkip(vector: StateVector, part: number): boolean {
    const sequence = this.#script.parts[part]
    if (!this.#spec.isFullyAsynchronous || sequence?.node === undefined) return false
    return (vector[FIRST_ACTION_COUNT_SLOT + part] as number) + 1 < sequence.actions.length
  }

  /** Returns the instructions of an action in this state, or undefined if the action is not enabled. */
  #instructionsOf(
    vector: StateVector,
    kind: 'act' | 'may',
    target: number,
  ): readonly KernelInstruction<C>[] | undefined {
    const action = this.actionOf(vector, kind, target)
    const time = this.#stateCodec.timeOf(vector)
    const byTime = this.#instructions[kind].get(action)
    const known = byTime?.get(time)
    if (known !== undefined) return known
    const world = this.#stateCodec.worldOf(vector)
    // An action waits until its preconditions hold. For example, a node cannot join through a node that does not exist
    // yet.
    if ((this.#protocol.script?.checkPreconditions?.(action, world) ?? []).length > 0) return undefined
    if (kind === 'may' && this.#spec.allows?.(action, world) === false) return undefined
    const found = [...instructionsForAction(action, this.#protocol, this.#scenario, world)]
    if (world.wasClockRead) this.#stateCodec.timed.add(action)
    if (!world.wereNodesRead && !world.wereMessagesRead)
      this.#instructions[kind].set(action, (byTime ?? new Map()).set(time, found))
    return found
  }

  execute(vector: StateVector, instruction: KernelInstruction<C>): readonly SuccessorState[] {
    const { nodeTransitions, partitions } = this.#stateCodec
    const unchanged = [{ row: vector, choices: [] }]
    const to = 'node' in instruction ? nodeTransitions.indexOfNode(instruction.node) : undefined
    switch (instruction.do) {
      case 'command': {
        if (to === undefined) return []
        let input = this.#commandIds.get(instruction)
        if (input === undefined) {
          input = nodeTransitions.inputs.numberOf({ kind: 'command', to, command: instruction.command })
          this.#commandIds.set(instruction, input)
        }
        return this.#inputs.apply(vector, input)
      }
      case 'crash': {
        const crashed = to === undefined ? undefined : this.#inputs.crash(vector, to)
        return crashed === undefined ? unchanged : [{ row: crashed, choices: [] }]
      }
      case 'recover': {
        const successors =
          to === undefined ? [] : this.#inputs.apply(vector, nodeTransitions.inputs.numberOf({ kind: 'recover', to }))
        return successors.length === 0 ? unchanged : successors
      }
      case 'partition':
      case 'heal': {
        const partition = instruction.do === 'heal' ? undefined : instruction.groups
        return [
          {
            row: this.#stateCodec.withoutIrrelevantMessages(
              vector.with(PARTITION_SLOT, partitions.numberOf(partition)),
            ),
            choices: [],
          },
        ]
      }
      default:
        return unchanged
    }
  }
}
