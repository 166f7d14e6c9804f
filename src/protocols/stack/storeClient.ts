import type { TimerId } from '../../engine/kernel/role.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { createQuorumClientRole } from '../quorum/client/clientRole.ts'
import type { QuorumClientState, QuorumGetResult, QuorumPutResult } from '../quorum/messages.ts'
import type { QuorumSettings } from '../quorum/settings.ts'
import { CHORD_SUBPROTOCOL } from './addresses.ts'
import { type LayerHandlerContext, type UntypedNodeRole, wrapRoleAsLayer } from './layerRequests.ts'
import { ringIdOfMachineOrWord } from './parts.ts'

/** A put or a get that has not succeeded yet. A get has the value null. */
interface StoreRequest {
  readonly word: string
  readonly value: string | null
  tries: number
}

export interface KeyValueStoreClientState extends QuorumClientState {
  /** The replication factor N. */
  readonly copies: number
  /**
   * The request queue. Only the first request is in progress, so the user can follow one word from its lookup to its
   * last acknowledgment.
   */
  errands: StoreRequest[]
  /** Puts that failed because too few replicas answered. They are retried when a replica recovers. */
  postponed: StoreRequest[]
  /** The timeout of the current Chord lookup. Null if no lookup is in progress. */
  lookupTimer: TimerId | null
  /** The index of the machine to which the client sends Chord lookups. After a timeout, it tries the next machine. */
  entry: number
}

/** Enough attempts for the ring to repair itself at the slowest allowed stabilization interval. */
const MAX_LOOKUP_ATTEMPTS = 30

/**
 * Creates the store client. It looks up a word's replicas in the Chord ring, then runs the quorum lab's client against
 * those replicas.
 */
export function createKeyValueStoreClientRole(
  quorum: QuorumSettings,
  machineOf: (id: DhtId) => string,
): UntypedNodeRole {
  function lookUp(c: KeyValueStoreClientState, ctx: LayerHandlerContext): void {
    const [request] = c.errands
    if (request === undefined) return
    if (request.tries++ === MAX_LOOKUP_ATTEMPTS) {
      c.postponed.push(...c.errands.filter(({ value }) => value !== null).map((put) => ({ ...put })))
      c.errands = c.errands.slice(1).filter(({ value }) => value === null)
      ctx.note?.({ kind: 'storeRequestAbandoned' })
      return lookUp(c, ctx)
    }
    const id = ringIdOfMachineOrWord(request.word)
    ctx.handOver(CHORD_SUBPROTOCOL, ringIdOfMachineOrWord(quorum.nodes[c.entry] as string), { do: 'lookup', key: id })
    c.lookupTimer = ctx.setTimer({ do: 'noPlace' }, quorum.timeout_us, 'foreground')
    ctx.note?.({ kind: 'replicaLookupStarted', word: request.word, id })
  }

  function enqueue(
    c: KeyValueStoreClientState,
    pairs: readonly (readonly [string, string | null])[],
    ctx: LayerHandlerContext,
  ): void {
    const isIdle = c.errands.length === 0
    c.errands.push(...pairs.map(([word, value]) => ({ word, value, tries: 0 })))
    if (isIdle) lookUp(c, ctx)
  }

  function onReplicasFound(
    c: KeyValueStoreClientState,
    id: DhtId,
    nodes: readonly DhtId[],
    ctx: LayerHandlerContext,
  ): void {
    const [request] = c.errands
    if (request === undefined || c.lookupTimer === null || ringIdOfMachineOrWord(request.word) !== id)
      return ctx.note?.({ kind: 'replicaListIgnored', reason: 'late' })
    if (nodes.length < (request.value === null ? quorum.r : quorum.w))
      return ctx.note?.({ kind: 'replicaListIgnored', reason: 'tooFewReplicas' })
    ctx.cancelTimer(c.lookupTimer)
    c.lookupTimer = null
    const { word, value } = request
    // This client is the only writer, so sequence numbers order its puts and no timestamp is needed.
    const command =
      value === null
        ? ({ do: 'get', key: word, from: [] } as const)
        : ({ do: 'put', key: word, value, now_us: 0 } as const)
    createQuorumClientRole({ ...quorum, replicasOf: () => nodes.map(machineOf) }).onCommand(c, command, ctx)
  }

  return wrapRoleAsLayer<KeyValueStoreClientState>(
    createQuorumClientRole(quorum),
    (c, { kind, input, request, runOriginal }, ctx) => {
      const received = (input ?? {}) as { do?: string; key: string }
      if (request?.do === 'placed') return onReplicasFound(c, request.key, request.nodes, ctx)
      if (request?.do === 'results') {
        ctx.note?.({ kind: 'countsQueued', reduce: request.reduce, count: request.pairs.length })
        return enqueue(c, request.pairs, ctx)
      }
      if (request?.do === 'back') {
        const pairs = c.postponed.splice(0).map(({ word, value }) => [word, value] as const)
        ctx.note?.({ kind: 'postponedPutsResumed', count: pairs.length })
        return enqueue(c, pairs, ctx)
      }
      if (received.do === 'get') {
        ctx.note?.({ kind: 'storeReadQueued' })
        return enqueue(c, [[received.key, null]], ctx)
      }
      if (received.do === 'noPlace') {
        c.lookupTimer = null
        c.entry = (c.entry + 1) % quorum.nodes.length
        ctx.note?.({ kind: 'replicaLookupRetried', machine: quorum.nodes[c.entry] as string })
        return lookUp(c, ctx)
      }
      let shouldContinue = kind === 'recover'
      runOriginal({
        ...ctx,
        reply(operation, result) {
          ctx.reply(operation, result)
          shouldContinue = true
          if ((result as QuorumPutResult | QuorumGetResult).status === 'ok') c.errands.shift()
        },
      })
      if (shouldContinue) lookUp(c, ctx)
    },
  )
}
