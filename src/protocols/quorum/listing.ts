import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import type { QuorumConfig } from './config.ts'
import { createLeaderBasedPseudocode } from './scheme/leaderListing.ts'
import { UNORDERED_REPLICATION_PSEUDOCODE } from './scheme/unordered.ts'

/**
 * Returns the pseudocode for the scenario's replication scheme. The quorum scheme follows slide 3 of the Berkeley CS162
 * lecture, and the client coordinates its own requests (Dynamo 2007, section 6.4).
 *
 * @param verbs The `do` values of the scenario's actions.
 */
export function createQuorumPseudocode(
  options: QuorumConfig,
  verbs: ReadonlySet<string>,
): readonly PseudocodeProcedure[] {
  const { scheme, ackAfter, hintedHandoff, antiEntropy_s } = options
  if (scheme === 'leader') return createLeaderBasedPseudocode(ackAfter)
  if (scheme === 'everyone') return UNORDERED_REPLICATION_PSEUDOCODE
  return [
    putProcedure(options),
    writeProcedure(options),
    getProcedure(options),
    READ,
    ...(hintedHandoff ? [HANDOFF] : []),
    ...(antiEntropy_s !== undefined || verbs.has('antiEntropy') ? SYNC : []),
  ]
}

function putProcedure({ versions, sloppy, hintedHandoff, unreachable, votes }: QuorumConfig): PseudocodeProcedure {
  const version = versions === 'timestamp' ? 'now' : 'context + 1'
  return definePseudocodeProcedure('put', 'client.put(k, v)', {
    send: `send write(k, v, ${version}) to all N`,
    ...(sloppy && { standIn: 'replica h times out: use a fallback' }),
    wait: votes ? 'wait for W votes' : 'wait for W acks',
    ok: 'return ok',
    ...(hintedHandoff && !sloppy && { hint: 'replica h times out: store a hint' }),
    failed: votes ? 'if the rest has < W votes: fail' : `if more than ${sloppy ? '#nodes' : 'N'} − W refuse: fail`,
    ...(unreachable === 'answerLocal' && { local: 'on timeout with ≥ 1 ack: return ok' }),
    timeout: 'on timeout: return unavailable',
  })
}

function writeProcedure({ versions, sloppy, hintedHandoff }: QuorumConfig): PseudocodeProcedure {
  const isByClock = versions === 'vectorClock'
  return definePseudocodeProcedure('write', 'replica.write(k, v, t)', {
    refuse: 'if write fails: return refused',
    ...((sloppy || hintedHandoff) && { hint: 'if for replica h: add hint(h, k, v, t)' }),
    if: isByClock ? 'if no version in store[k] ≥ t' : 'if t > store[k].t',
    store: isByClock ? '  add (v, t); drop versions < t' : '  store[k] = (v, t)',
    ack: 'return ack',
  })
}

function getProcedure({ read, versions, sloppy, unreachable, votes }: QuorumConfig): PseudocodeProcedure {
  const found = versions === 'timestamp' ? 'the newest version' : 'all concurrent versions'
  return definePseudocodeProcedure('get', 'client.get(k)', {
    send: 'send read(k) to replicas',
    ...(sloppy && { standIn: 'replica h times out: use a fallback' }),
    wait: votes ? 'wait for R votes' : 'wait for R responses',
    ...(read === 'blockingRepair' && {
      differ: 'if responses differ',
      repair: '  send newest value to the others',
      acks: votes ? '  wait for W votes' : '  wait until W replicas have it',
    }),
    ...(read === 'writeBack' && {
      repair: 'write newest value back to all N',
      acks: votes ? 'wait for W votes' : 'wait for W acks',
    }),
    return: `return ${found}`,
    ...(read === 'asyncRepair' && { repair: 'send newest value to stale replicas' }),
    timeout: 'on timeout: ask remaining replicas',
    ...(unreachable === 'answerLocal' && { local: 'on last timeout: return newest so far' }),
    unavailable:
      unreachable === 'answerLocal' ? 'with no response: return unavailable' : 'on last timeout: return unavailable',
  })
}

const READ = definePseudocodeProcedure('read', 'replica.read(k)', { return: 'return store[k]' })

/** The pseudocode of hinted handoff (Dynamo 2007, section 4.6). */
const HANDOFF = definePseudocodeProcedure('handoff', 'node.handoff(), periodically', {
  send: 'for each hint(h, k, v, t): send to h',
  ack: 'at h: write(k, v, t); return ack',
  delete: 'on ack: delete the hint',
})

/** The pseudocode of anti-entropy with Merkle trees (Dynamo 2007, section 4.7). */
const SYNC: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('antiEntropy', 'n.antiEntropy(m)', { 'sync.start': 'm.compare(root hash)' }),
  definePseudocodeProcedure('compare', 'n.compare(hashes)', {
    'sync.if': 'if hashes[x] ≠ tree[x] for some x',
    'sync.down': '  return the hashes of x’s children',
    'sync.leaf': '  at a leaf: return its keys and values',
    'sync.same': 'else: return “in sync”',
    'sync.merge': 'merge values; send back our newer ones',
  }),
]
