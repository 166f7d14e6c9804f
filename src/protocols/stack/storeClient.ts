import { callSegment, errorSegment, keySegment, say, type TimerId } from '../../engine/kernel/role.ts'
import type { Id } from '../dht/identifiers.ts'
import { clientOf } from '../quorum/client.ts'
import type { ClientState, GetResult, PutResult } from '../quorum/messages.ts'
import type { milestones as quorumMilestones } from '../quorum/milestones.ts'
import type { Quorum } from '../quorum/quorum.ts'
import { theClient } from '../quorum/words.ts'
import { type AnyRole, around, type StackContext, withoutMilestones } from './handovers.ts'
import { milestones } from './milestones.ts'
import { CHORD } from './names.ts'
import { ringId } from './parts.ts'

/** A put or a get that has not succeeded yet. A get has the value null. */
interface Errand {
  readonly word: string
  readonly value: string | null
  tries: number
}

export interface StoreClient extends ClientState {
  /** The replication factor N. */
  readonly copies: number
  /**
   * The request queue. Only the first request is in progress, so the user can follow one word from its lookup to its
   * last acknowledgment.
   */
  errands: Errand[]
  /** Puts that failed because too few replicas answered. They are retried when a replica recovers. */
  postponed: Errand[]
  /** The timeout of the current Chord lookup. Null if no lookup is in progress. */
  lookupTimer: TimerId | null
  /** Index of the machine at whose Chord node lookups start. */
  entry: number
}

const KEPT_MILESTONES: readonly (keyof typeof quorumMilestones)[] = [
  'getSent',
  'getSentTo',
  'getOk',
  'getFailed',
  'getUnavailable',
  'getSloppy',
  'getRetry',
]

/** Enough attempts for the ring to repair itself at the slowest allowed stabilization interval. */
const MOST_TRIES = 30

/**
 * Creates the store client. It looks up a word's replicas in the Chord ring, then runs the quorum lab's client against
 * those replicas.
 */
export function storeClient(quorum: Quorum, machineOf: (id: Id) => string): AnyRole {
  function lookUp(c: StoreClient, ctx: StackContext): void {
    const [errand] = c.errands
    if (errand === undefined) return
    if (errand.tries++ === MOST_TRIES) {
      c.postponed.push(...c.errands.filter(({ value }) => value !== null).map((put) => ({ ...put })))
      c.errands = c.errands.slice(1).filter(({ value }) => value === null)
      ctx.announce?.({
        sends: say`${errorSegment('abandons the request')}, because too few replicas respond`,
        milestone: milestones.storeUnavailable(),
      })
      return lookUp(c, ctx)
    }
    const id = ringId(errand.word)
    ctx.handOver(CHORD, ringId(quorum.nodes[c.entry] as string), { do: 'lookup', key: id })
    c.lookupTimer = ctx.setTimer({ do: 'noPlace' }, quorum.timeout_us, 'foreground')
    ctx.explain?.({
      line: 'place.lookup',
      value: String(id),
      sends: say`starts ${callSegment(`lookup(${id})`)} for ${keySegment(errand.word)}`,
    })
  }

  function take(c: StoreClient, pairs: readonly (readonly [string, string | null])[], ctx: StackContext): void {
    const isIdle = c.errands.length === 0
    c.errands.push(...pairs.map(([word, value]) => ({ word, value, tries: 0 })))
    if (isIdle) lookUp(c, ctx)
  }

  function placed(c: StoreClient, id: Id, nodes: readonly Id[], ctx: StackContext): void {
    const [errand] = c.errands
    if (errand === undefined || c.lookupTimer === null || ringId(errand.word) !== id)
      return ctx.announce?.({
        routine: true,
        says: say`${theClient(ctx.self)} ignores this late lookup result`,
      })
    if (nodes.length < (errand.value === null ? quorum.r : quorum.w))
      return ctx.explain?.({
        says: say`${theClient(ctx.self)} finds too few replicas for a quorum, so it waits for more nodes to rejoin the ring`,
      })
    ctx.cancelTimer(c.lookupTimer)
    c.lookupTimer = null
    const { word, value } = errand
    // This client is the only writer, so sequence numbers order its puts and no timestamp is needed.
    const command =
      value === null
        ? ({ do: 'get', key: word, from: [] } as const)
        : ({ do: 'put', key: word, value, now_us: 0 } as const)
    clientOf({ ...quorum, replicasOf: () => nodes.map(machineOf) }).onCommand(c, command, withoutMilestones(ctx))
  }

  return around<StoreClient>(clientOf(quorum), (c, { kind, input, request, runOriginal }, ctx) => {
    const asked: { do?: string; key: string } = Object(input)
    if (request?.do === 'placed') return placed(c, request.key, request.nodes, ctx)
    if (request?.do === 'results') {
      ctx.explain?.({
        says: say`${theClient(ctx.self)} receives ${request.pairs.length} word ${request.pairs.length === 1 ? 'count' : 'counts'} from reducer ${request.reduce}`,
      })
      return take(c, request.pairs, ctx)
    }
    if (request?.do === 'back') {
      const pairs = c.postponed.splice(0).map(({ word, value }) => [word, value] as const)
      ctx.announce?.({
        ...(pairs.length === 0 && { routine: true }),
        says: say`${theClient(ctx.self)} learns that a replica has recovered`,
      })
      return take(c, pairs, ctx)
    }
    if (asked.do === 'get') {
      ctx.explain?.({ says: say`${theClient(ctx.self)} receives a read request` })
      return take(c, [[asked.key, null]], ctx)
    }
    if (asked.do === 'noPlace') {
      c.lookupTimer = null
      c.entry = (c.entry + 1) % quorum.nodes.length
      ctx.explain?.({
        says: say`${theClient(ctx.self)} gets no usable lookup result, so it starts the lookup again at machine ${quorum.nodes[c.entry] as string}`,
      })
      return lookUp(c, ctx)
    }
    let goesOn = kind === 'recover'
    runOriginal({
      ...withoutMilestones(ctx, KEPT_MILESTONES),
      reply(operation, result) {
        ctx.reply(operation, result)
        goesOn = true
        if ((result as PutResult | GetResult).status === 'ok') c.errands.shift()
      },
    })
    if (goesOn) lookUp(c, ctx)
  })
}
