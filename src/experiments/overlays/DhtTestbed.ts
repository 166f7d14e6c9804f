import { noopObserver } from '../../engine/kernel/observer.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { liveDhtNodes, pickRandomNodesToCrash } from '../../protocols/dht/liveNodes.ts'
import { countLookupHops, type DhtLookupResult } from '../../protocols/dht/lookupResults.ts'
import { createDhtKernel, type DhtNodeStates, runCommandsInSequence } from './buildTables.ts'
import type { AnyDhtKernel, DhtAdapter, DhtNodeCommand } from './dhtAdapters.ts'
import type { DhtLookupRequest } from './workload.ts'

/** A message sent during a measurement. `cause` is the message, timer or command that the sender was handling. */
export interface DhtSentMessage {
  readonly from: DhtId
  readonly to: DhtId
  readonly message: { readonly kind: string; readonly request?: number }
  readonly cause: { readonly request?: number }
}

/** The result of one lookup. */
export interface DhtLookupOutcome {
  /** The node that the lookup returned as the key's owner. If the lookup failed, `owner` and `hops` are null. */
  readonly owner: DhtId | null
  readonly hops: number | null
  /** The correct owner. Undefined if no live node is responsible, as in the zone of a failed CAN node. */
  readonly responsible: DhtId | undefined
  readonly isCorrect: boolean
  /** The number of messages to failed nodes. Each of them causes a timeout. */
  readonly timeouts: number
  readonly sent: readonly DhtSentMessage[]
}

/**
 * A simulated DHT for measuring lookups and joins, optionally with failed nodes. The routing tables are restored after
 * every lookup or join, so that all measurements start from the same state. Otherwise, Kademlia would repair its tables
 * during the lookups, and each join would make the network larger.
 */
export class DhtTestbed {
  readonly adapter: DhtAdapter
  readonly tables: DhtNodeStates
  readonly failed: ReadonlySet<DhtId>
  /** The live nodes in ascending order. */
  readonly live: readonly DhtId[]
  readonly #kernel: AnyDhtKernel
  readonly #groundTruth: ReturnType<DhtAdapter['groundTruth']>

  /**
   * Crashes the given percentage of the nodes. The choice of nodes depends only on the random seed, as in the
   * `failPart` action, so the same nodes fail in every DHT.
   */
  constructor(adapter: DhtAdapter, tables: DhtNodeStates, percent = 0) {
    this.adapter = adapter
    this.tables = tables
    this.#kernel = createDhtKernel(adapter, tables)
    this.failed = new Set(percent === 0 ? [] : pickRandomNodesToCrash(this.#kernel, percent, adapter.scenario.seed))
    for (const node of this.failed) this.#kernel.execute({ do: 'crash', node })
    this.live = liveDhtNodes(this.#kernel)
    this.#groundTruth = adapter.groundTruth(new Map([...tables].filter(([id]) => !this.failed.has(id))))
  }

  entriesOf(id: DhtId): number {
    return this.adapter.countEntries(this.tables.get(id) as object, id)
  }

  lookup({ from, key }: DhtLookupRequest): DhtLookupOutcome {
    const sent = this.#runAndRestore([[from, { do: 'lookup', key }]])
    const answer = this.#kernel.operations.at(-1)?.result as DhtLookupResult
    this.#kernel.forgetOperations()
    const { owner } = answer
    const responsible = this.#groundTruth.ownerOf(key)
    return {
      owner,
      hops: owner === null ? null : countLookupHops(owner, answer),
      responsible,
      isCorrect: owner === responsible,
      timeouts: sent.filter(({ to }) => this.failed.has(to)).length,
      sent,
    }
  }

  join(id: DhtId, via: DhtId): readonly DhtSentMessage[] {
    return this.#runAndRestore(this.adapter.join(id, via, this.live))
  }

  #runAndRestore(commands: Iterable<DhtNodeCommand>): DhtSentMessage[] {
    const sent: DhtSentMessage[] = []
    // A copy of each node's state from before the commands, for restoring it afterward. A shallow copy is enough,
    // because handlers replace a routing table instead of modifying it.
    const before = new Map<object, object>()
    let cause: unknown
    this.#kernel.attach({
      ...noopObserver(),
      stepBegins({ input }) {
        cause = input
      },
      sent(_, from, to, message) {
        if (from !== to) sent.push({ from, to, message, cause } as DhtSentMessage)
      },
      handle(_, state, handler) {
        if (!before.has(state)) before.set(state, { ...state })
        handler(state)
        return state
      },
    })
    runCommandsInSequence(this.#kernel, commands)
    for (const [state, old] of before) for (const field in state) Reflect.set(state, field, Reflect.get(old, field))
    return sent
  }
}
