import { silentTap } from '../../engine/kernel/tap.ts'
import { type Answer, hopsTo } from '../../protocols/dht/answers.ts'
import type { Id } from '../../protocols/dht/identifiers.ts'
import { drawnToFail, liveNodes } from '../../protocols/dht/liveNodes.ts'
import type { AnyKernel, Contender, Order } from './contenders.ts'
import { carryOut, kernelWith, type Tables } from './tables.ts'
import type { Lookup } from './workload.ts'

/** A message; `cause` is the message, timer or command that its sender was handling. */
export interface Sent {
  readonly from: Id
  readonly to: Id
  readonly message: { readonly kind: string; readonly request?: number }
  readonly cause: { readonly request?: number }
}

/** What a lookup came to. */
export interface Outcome {
  /** Null, as `hops` is, where it gave up. */
  readonly owner: Id | null
  readonly hops: number | null
  /** Undefined where no live node is: in the zone of a failed node of CAN. */
  readonly responsible: Id | undefined
  readonly isRight: boolean
  /** Messages to failed nodes: each is waited for in vain. */
  readonly timeouts: number
  readonly sent: readonly Sent[]
}

/**
 * An overlay on the kernel, some of its nodes failed. What is tried on it leaves no trace in its tables: else Kademlia,
 * which learns from every message, would be repaired by being measured, and each join would meet more nodes than the last.
 */
export class Testbed {
  readonly contender: Contender
  readonly tables: Tables
  readonly failed: ReadonlySet<Id>
  /** Ascending. */
  readonly live: readonly Id[]
  readonly #kernel: AnyKernel
  readonly #truth: ReturnType<Contender['truth']>

  /** The nodes that fail are those of the action `failPart`: the same in every overlay. */
  constructor(contender: Contender, tables: Tables, percent = 0) {
    this.contender = contender
    this.tables = tables
    this.#kernel = kernelWith(contender, tables)
    this.failed = new Set(percent === 0 ? [] : drawnToFail(this.#kernel, percent, contender.scenario.seed))
    for (const node of this.failed) this.#kernel.execute({ do: 'crash', node })
    this.live = liveNodes(this.#kernel)
    this.#truth = contender.truth(new Map([...tables].filter(([id]) => !this.failed.has(id))))
  }

  entriesOf(id: Id): number {
    return this.contender.entries(this.tables.get(id) as object, id)
  }

  lookup({ from, key }: Lookup): Outcome {
    const sent = this.#try([[from, { do: 'lookup', key }]])
    const answer = this.#kernel.operations.at(-1)?.result as Answer
    this.#kernel.forgetOperations()
    const { owner } = answer
    const responsible = this.#truth.ownerOf(key)
    return {
      owner,
      hops: owner === null ? null : hopsTo(owner, answer),
      responsible,
      isRight: owner === responsible,
      timeouts: sent.filter(({ to }) => this.failed.has(to)).length,
      sent,
    }
  }

  join(id: Id, via: Id): readonly Sent[] {
    return this.#try(this.contender.join(id, via, this.live))
  }

  #try(orders: Iterable<Order>): Sent[] {
    const sent: Sent[] = []
    // Tables are frozen and replaced as a whole, so a flat copy of a state keeps them.
    const before = new Map<object, object>()
    let cause: unknown
    this.#kernel.attach({
      ...silentTap(),
      stepBegins({ input }) {
        cause = input
      },
      sent(_, from, to, message) {
        if (from !== to) sent.push({ from, to, message, cause } as Sent)
      },
      handle(_, state, handler) {
        if (!before.has(state)) before.set(state, { ...state })
        handler(state)
        return state
      },
    })
    carryOut(this.#kernel, orders)
    for (const [state, old] of before) for (const field in state) Reflect.set(state, field, Reflect.get(old, field))
    return sent
  }
}
