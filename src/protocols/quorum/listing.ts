import type { ListingLine, ListingProcedure } from '../../engine/run/protocol.ts'
import type { QuorumConfig } from './config.ts'
import { createLeaderSchemeListing } from './scheme/leaderListing.ts'
import { UNORDERED_SCHEME_LISTING } from './scheme/unordered.ts'

type Options = Pick<
  QuorumConfig,
  'scheme' | 'ackAfter' | 'read' | 'versions' | 'sloppy' | 'hintedHandoff' | 'unreachable' | 'antiEntropy_s'
>

/**
 * Returns the pseudocode of quorum consensus as in CS162 slide 3, with the coordinator in the client library (Dynamo
 * 2007, section 6.4). `verbs` holds the `do` values of the scenario's actions.
 */
export function createQuorumListing(
  options: Options,
  verbs: ReadonlySet<string> = new Set(),
): readonly ListingProcedure[] {
  const { scheme, ackAfter, hintedHandoff, antiEntropy_s } = options
  if (scheme === 'leader') return createLeaderSchemeListing(ackAfter)
  if (scheme === 'everyone') return UNORDERED_SCHEME_LISTING
  return [
    putProcedure(options),
    writeProcedure(options),
    getProcedure(options),
    READ,
    ...(hintedHandoff ? [HANDOFF] : []),
    ...(antiEntropy_s !== undefined || verbs.has('antiEntropy') ? SYNC : []),
  ]
}

const line = (id: string, text: string, indent = 1): ListingLine => ({ id, indent, text })

function putProcedure({ versions, sloppy, hintedHandoff, unreachable }: Options): ListingProcedure {
  const version = versions === 'timestamp' ? 'now' : 'context + 1'
  return {
    name: 'put',
    signature: 'client.put(k, v)',
    lines: [
      line('put.send', `send write(k, v, ${version}) to all N`),
      ...(sloppy ? [line('put.standIn', 'replica h times out: use a fallback')] : []),
      line('put.wait', 'wait for W acks'),
      line('put.ok', 'return ok'),
      ...(hintedHandoff && !sloppy ? [line('put.hint', 'replica h times out: store a hint')] : []),
      line('put.failed', `if more than ${sloppy ? '#nodes' : 'N'} − W refuse: fail`),
      ...(unreachable === 'answerLocal' ? [line('put.local', 'on timeout with ≥ 1 ack: return ok')] : []),
      line('put.timeout', 'on timeout: return unavailable'),
    ],
  }
}

function writeProcedure({ versions, sloppy, hintedHandoff }: Options): ListingProcedure {
  const isByClock = versions === 'vectorClock'
  return {
    name: 'write',
    signature: 'replica.write(k, v, t)',
    lines: [
      line('write.refuse', 'if write fails: return refused'),
      ...(sloppy || hintedHandoff ? [line('write.hint', 'if for replica h: add hint(h, k, v, t)')] : []),
      line('write.if', isByClock ? 'if no version in store[k] ≥ t' : 'if t > store[k].t'),
      line('write.store', isByClock ? 'add (v, t); drop versions < t' : 'store[k] = (v, t)', 2),
      line('write.ack', 'return ack'),
    ],
  }
}

function getProcedure({ read, versions, sloppy, unreachable }: Options): ListingProcedure {
  const found = versions === 'timestamp' ? 'the newest version' : 'all concurrent versions'
  return {
    name: 'get',
    signature: 'client.get(k)',
    lines: [
      line('get.send', 'send read(k) to replicas'),
      ...(sloppy ? [line('get.standIn', 'replica h times out: use a fallback')] : []),
      line('get.wait', 'wait for R responses'),
      ...(read === 'blockingRepair'
        ? [
            line('get.differ', 'if responses differ'),
            line('get.repair', 'send newest value to the others', 2),
            line('get.acks', 'wait until W replicas have it', 2),
          ]
        : []),
      ...(read === 'writeBack'
        ? [line('get.repair', 'write newest value back to all N'), line('get.acks', 'wait for W acks')]
        : []),
      line('get.return', `return ${found}`),
      ...(read === 'asyncRepair' ? [line('get.repair', 'send newest value to stale replicas')] : []),
      line('get.timeout', 'on timeout: ask remaining replicas'),
      ...(unreachable === 'answerLocal' ? [line('get.local', 'on last timeout: return newest so far')] : []),
      line(
        'get.unavailable',
        unreachable === 'answerLocal' ? 'with no response: return unavailable' : 'on last timeout: return unavailable',
      ),
    ],
  }
}

const READ: ListingProcedure = {
  name: 'read',
  signature: 'replica.read(k)',
  lines: [line('read.return', 'return store[k]')],
}

/** Hinted handoff (Dynamo 2007, section 4.6). */
const HANDOFF: ListingProcedure = {
  name: 'handoff',
  signature: 'node.handoff(), periodically',
  lines: [
    line('handoff.send', 'for each hint(h, k, v, t): send to h'),
    line('handoff.ack', 'at h: write(k, v, t); return ack'),
    line('handoff.delete', 'on ack: delete the hint'),
  ],
}

/** Anti-entropy with Merkle trees (Dynamo 2007, section 4.7). */
const SYNC: readonly ListingProcedure[] = [
  {
    name: 'antiEntropy',
    signature: 'n.antiEntropy(m)',
    lines: [line('sync.start', 'm.compare(root hash)')],
  },
  {
    name: 'compare',
    signature: 'n.compare(hashes)',
    lines: [
      line('sync.if', 'if hashes[x] ≠ tree[x] for some x'),
      line('sync.down', 'return the hashes of x’s children', 2),
      line('sync.leaf', 'at a leaf: return its keys and values', 2),
      line('sync.same', 'else: return “in sync”'),
      line('sync.merge', 'merge values; send back our newer ones'),
    ],
  },
]
