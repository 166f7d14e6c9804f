import { BYTES, type MemoryBudget } from './memoryBudget.ts'
import { isBroken, type Property } from './property.ts'
import { HISTORY, type Row } from './row.ts'
import type { Rows } from './rows.ts'
import type { Question } from './space.ts'
import { RowHash, StateSet } from './stateSet.ts'

/** Evaluates properties once for all states that differ only in parts that the properties do not read. */
export class VerdictCache<S, M, T, C> {
  readonly #query: Question<S, M, T, C>
  readonly #properties: readonly Property[]
  readonly #stateCodec: Rows<S, M, T, C>
  readonly #memory: MemoryBudget
  /** A verdict is the name of the first property that is false, or null if none is. */
  readonly #byHistory = new Map<number, string | null>()
  readonly #nodeStates = new StateSet()
  /** Indexed like `#nodeStates`. Undefined: the verdict depends on the messages in flight too. */
  readonly #byNodes: (string | null | undefined)[] = []

  constructor(
    question: Question<S, M, T, C>,
    properties: readonly Property[],
    rows: Rows<S, M, T, C>,
    memory: MemoryBudget,
  ) {
    this.#query = question
    this.#properties = properties.map((property) => ({ ...property, kind: 'always' }))
    this.#stateCodec = rows
    this.#memory = memory
  }

  /** Whether the properties are known to hold because of the history of operations alone. */
  holdsByHistory(row: Row): boolean {
    return this.#byHistory.get(row[HISTORY] as number) === null
  }

  /** Returns the name of the first property that is false in a state, or null. */
  findFalse(row: Row): string | null {
    const history = row[HISTORY] as number
    const byHistory = this.#byHistory.get(history)
    if (byHistory !== undefined) return byHistory
    const index = this.#indexOfNodes(row)
    const byNodes = this.#byNodes[index]
    if (byNodes !== undefined) return byNodes
    const { protocol, scenario } = this.#query
    const moment = this.#stateCodec.worldOf(row)
    const verdict =
      this.#properties.find((property) =>
        isBroken(property, protocol.suite.checkProperty(moment, property.name), scenario.config),
      )?.name ?? null
    if (moment.wereMessagesRead) return verdict
    if (moment.wereNodesRead) this.#byNodes[index] = verdict
    else this.#byHistory.set(history, verdict)
    return verdict
  }

  #indexOfNodes(row: Row): number {
    const hash = new RowHash()
    for (let at = 0; at < this.#stateCodec.messagesAt; at++) hash.add(at, row[at] as number)
    const index = this.#nodeStates.add(hash, -1, 0)
    if (index === this.#byNodes.length) {
      this.#byNodes.push(undefined)
      this.#memory.allocate(BYTES.state)
    }
    return index
  }
}
