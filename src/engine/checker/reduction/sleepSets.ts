import type { TransitionList } from '../enabledTransitions.ts'
import type { MemoryBudget } from '../memoryBudget.ts'
import type { StateSpace } from '../stateSpace.ts'
import type { StateVector, TransitionKind } from '../stateVector.ts'

/**
 * The data from which a state's sleep set is computed. The search reached the state from its parent state by an event
 * at `node`. The first `count` entries of `covered` are the events that it had already tried or skipped in the parent.
 */
interface SleepSource {
  readonly covered: readonly number[]
  readonly count: number
  readonly node: number
}

/** Returns an upper estimate of the memory that a `SleepSource` takes, in bytes. */
const bytesOf = (source: SleepSource | undefined): number => (source === undefined ? 0 : 64 + 8 * source.count)
const BYTES_PER_STATE = 16

/**
 * Sleep sets (Godefroid, 1990), which need no knowledge of the protocol. A *local event* is a delivery or a work timer
 * that only changes its own node and sends messages. Local events at different nodes commute.
 *
 * Suppose that A and B are local events at different nodes, and that the search tries A and then B in some state. It
 * need not try A again in the state after B, because the order A, B reaches the same state as B, A and is searched
 * first. So the search computes fewer transitions, but visits the same states in the same order. This argument needs
 * every state to be fully expanded, so sleep sets are not used together with ample sets.
 */
export class SleepSetReducer<S, M, T, C> {
  readonly #space: StateSpace<S, M, T, C>
  readonly #memory: MemoryBudget
  /** Indexed by state. An entry is cleared when its state is expanded. */
  readonly #sources: (SleepSource | undefined)[] = []
  /** The local events that the state being expanded has tried or skipped so far. */
  #covered: number[] = []
  /** The `SleepSource` to store with each new state that the current transition reaches. */
  #current: SleepSource | undefined

  constructor(space: StateSpace<S, M, T, C>, memory: MemoryBudget) {
    this.#space = space
    this.#memory = memory
  }

  /** Call once for each new state, in order. */
  addState(): void {
    this.#sources.push(this.#current)
    this.#memory.allocate(BYTES_PER_STATE + bytesOf(this.#current))
  }

  /** Starts the expansion of a state. Returns the enabled transitions that are not in its sleep set. */
  beginExpansion(stateIndex: number, enabled: TransitionList, maySkip: boolean): TransitionList {
    const source = this.#sources[stateIndex]
    this.#sources[stateIndex] = undefined
    this.#memory.release(bytesOf(source))
    const covered: number[] = []
    this.#covered = covered
    if (source === undefined || !maySkip) return enabled
    const kinds: TransitionKind[] = []
    const targets: number[] = []
    for (let i = 0; i < enabled.kinds.length; i++) {
      const kind = enabled.kinds[i] as TransitionKind
      const target = enabled.targets[i] as number
      const at = kind === 'deliver' || kind === 'fire' ? source.covered.indexOf(target) : -1
      if (at >= 0 && at < source.count && this.#nodeOf(target) !== source.node) covered.push(target)
      else {
        kinds.push(kind)
        targets.push(target)
      }
    }
    return { kinds, targets }
  }

  /** Call before the successors of a transition are added. */
  beginTransition(row: StateVector, kind: TransitionKind, target: number): void {
    this.#current = undefined
    if (!this.#isLocal(row, kind, target)) return
    const count = this.#covered.length
    if (count > 0) this.#current = { covered: this.#covered, count, node: this.#nodeOf(target) }
    this.#covered.push(target)
  }

  #nodeOf(input: number): number {
    return this.#space.stateCodec.nodeTransitions.inputs.get(input).to
  }

  #isLocal(row: StateVector, kind: TransitionKind, target: number): boolean {
    const { stateCodec } = this.#space
    if (kind !== 'deliver' && (kind !== 'fire' || stateCodec.timingOf(target) !== 'work')) return false
    if (kind === 'deliver' && stateCodec.takesNoTime(target)) return false
    const before = row[stateCodec.nodesAt + this.#nodeOf(target)] as number
    const steps = stateCodec.nodeTransitions.steps(before, target)
    for (const { snapshot, effects, sent } of steps) {
      // An event that starts or completes an operation is not local, because it changes the history that all nodes
      // share.
      if (effects.length > 0) return false
      // Never skip a timer that changes nothing. The search must try it to find out whether the run ends in this state.
      if (kind === 'fire' && snapshot === before) return false
      // An event that sends an immediate message is not local, because that message blocks the events at all nodes.
      for (const message of sent) if (stateCodec.takesNoTime(message)) return false
    }
    return steps.length > 0
  }
}
