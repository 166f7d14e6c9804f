import { fromMilliseconds, fromSeconds, type Microseconds } from '../../engine/kernel/time.ts'
import type { Code } from '../../engine/scenario/bends.ts'
import type { QuorumConfig } from './config.ts'
import type { Name } from './messages.ts'
import { placementOf, standInsOf } from './placement.ts'

/** What every node knows of the system: the sizes of the quorums, where keys are, and the policies. */
export interface Quorum {
  readonly nodes: readonly Name[]
  readonly n: number
  readonly w: number
  readonly r: number
  /** How many acks and answers clients wait for: W and R, unless a line of theirs says less. */
  readonly acks: number
  readonly answers: number
  readonly timeout_us: Microseconds
  readonly scheme: QuorumConfig['scheme']
  /** With a leader: how many followers store a put before it is answered. */
  readonly ackAfter: number
  /** With a leader that answers first: how long after that it forwards. */
  readonly forward_us: Microseconds
  readonly read: QuorumConfig['read']
  readonly versions: QuorumConfig['versions']
  readonly unreachable: QuorumConfig['unreachable']
  /** Whether the acks and answers of stand-ins count. In a strict quorum others can only keep hints. */
  readonly sloppy: boolean
  /** How long a home may be silent before another node keeps a copy for it; undefined where nobody does. */
  readonly standIn_us: Microseconds | undefined
  /** How long a stand-in waits before it first offers a hint; undefined where it keeps them. */
  readonly handoff_us: Microseconds | undefined
  /** Between two comparisons that a replica begins by itself; undefined where it begins none. */
  readonly antiEntropy_us: Microseconds | undefined
  /** The lines that run, where a user has left some out or put them differently. */
  readonly code: Code
  /** Levels of a Merkle tree below its root. */
  readonly merkleDepth: number
  /** The N replicas of a key, in the order in which a client thinks of them. */
  replicasOf(key: string): readonly Name[]
  /** The other nodes, in the order in which they stand in. */
  standInsOf(key: string): readonly Name[]
}

/** The quorum system that a scenario configures. */
export function quorumOf(config: QuorumConfig, code: Code): Quorum {
  const { nodes, n, w, r, timeout_ms, read, versions, unreachable, sloppy, hintedHandoff } = config
  const { scheme, ackAfter, forward_ms, standIn_ms, handoff_ms, antiEntropy_s, merkleDepth } = config
  const oneLess = (line: string, count: number) => (code.formOf(line) === 'oneLess' ? Math.max(1, count - 1) : count)
  return {
    nodes,
    n,
    w,
    r,
    acks: oneLess('put.wait', w),
    answers: oneLess('get.wait', r),
    code,
    timeout_us: fromMilliseconds(timeout_ms),
    scheme,
    ackAfter: Math.min(ackAfter, n - 1),
    forward_us: fromMilliseconds(forward_ms),
    read,
    versions,
    unreachable,
    sloppy,
    standIn_us: sloppy || hintedHandoff ? fromMilliseconds(standIn_ms) : undefined,
    handoff_us: hintedHandoff ? fromMilliseconds(handoff_ms) : undefined,
    antiEntropy_us: antiEntropy_s === undefined ? undefined : fromSeconds(antiEntropy_s),
    merkleDepth,
    replicasOf: placementOf(config),
    standInsOf: standInsOf(config),
  }
}
