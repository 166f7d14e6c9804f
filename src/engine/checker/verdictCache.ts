import { propertySuiteOf } from '../run/protocol.ts'
import { ESTIMATED_HEAP_BYTES_PER_ITEM, type MemoryBudget } from './memoryBudget.ts'
import { isPropertyViolated, type Property } from './property.ts'
import type { ModelCheckQuery } from './stateSpace.ts'
import { EARLY_TIMEOUTS_SLOT, FAULT_COUNTS_SLOT, HISTORY_SLOT, type StateVector } from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'
import { IntegerPairInterningTable } from './storage/pairIndex.ts'
import { StateVectorHash } from './storage/visitedStates.ts'

/**
 * Caches the results of property checks during a search. If a check read only the history of operations, its result is
 * reused for every state with the same history. If it also read the nodes, its result is reused for states that differ
 * only in their messages in flight.
 */
export class VerdictCache<S, M, T, C> {
  readonly #query: ModelCheckQuery<S, M, T, C>
  readonly #properties: readonly Property[]
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  readonly #memory: MemoryBudget
  /**
   * The cached results that depend only on the history of operations, by history id. Each is the name of the first
   * false property, or null if all hold.
   */
  readonly #byHistory = new Map<number, string | null>()
  /** Assigns an index to each distinct state, ignoring the messages in flight. */
  readonly #nodeStates: IntegerPairInterningTable
  /**
   * The cached results that depend on the nodes, indexed like `#nodeStates`. An entry stays undefined if the result
   * also depends on the messages in flight.
   */
  readonly #byNodes: (string | null | undefined)[] = []

  constructor(
    query: ModelCheckQuery<S, M, T, C>,
    properties: readonly Property[],
    stateCodec: StateVectorCodec<S, M, T, C>,
    memory: MemoryBudget,
  ) {
    this.#query = query
    this.#properties = properties.map((property) => ({ ...property, kind: 'always' }))
    this.#stateCodec = stateCodec
    this.#memory = memory
    this.#nodeStates = new IntegerPairInterningTable(memory)
  }

  /** Whether the properties are known to hold because of the history of operations alone. */
  holdsByHistory(vector: StateVector): boolean {
    return this.#byHistory.get(vector[HISTORY_SLOT] as number) === null
  }

  /** Returns the name of the first property that is false in a state, or null. */
  findFalse(vector: StateVector): string | null {
    const history = vector[HISTORY_SLOT] as number
    const byHistory = this.#byHistory.get(history)
    if (byHistory !== undefined) return byHistory
    const index = this.#indexOfNodes(vector)
    const byNodes = this.#byNodes[index]
    if (byNodes !== undefined) return byNodes
    const { protocol, scenario } = this.#query
    const world = this.#stateCodec.worldOf(vector)
    const verdict =
      this.#properties.find((property) =>
        isPropertyViolated(
          property,
          propertySuiteOf(protocol, scenario).checkProperty(world, property.name),
          scenario.config,
        ),
      )?.name ?? null
    if (world.wereMessagesRead) return verdict
    if (world.wereNodesRead) this.#byNodes[index] = verdict
    else this.#byHistory.set(history, verdict)
    return verdict
  }

  #indexOfNodes(vector: StateVector): number {
    const hash = new StateVectorHash()
    // Leave the counts of faults and timeouts out of the hash, because no property can read them.
    for (let at = 0; at < this.#stateCodec.messagesAt; at++)
      if (at !== FAULT_COUNTS_SLOT && at !== EARLY_TIMEOUTS_SLOT) hash.add(at, vector[at] as number)
    const index = this.#nodeStates.add(hash.low, hash.high)
    if (index === this.#byNodes.length) {
      this.#byNodes.push(undefined)
      this.#memory.allocate(ESTIMATED_HEAP_BYTES_PER_ITEM.arrayItem)
    }
    return index
  }
}
