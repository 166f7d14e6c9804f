import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { QuorumConfig } from './config.ts'

const SCHEMES = {
  quorum: 'quorum consensus',
  leader: 'a leader',
  everyone: 'unordered writes',
} as const
const READS = {
  none: 'no read repair',
  asyncRepair: 'asynchronous read repair',
  blockingRepair: 'blocking read repair',
  writeBack: 'write-back',
} as const
const VERSIONS = { timestamp: 'timestamps', vectorClock: 'vector clocks' } as const
const UNREACHABLE = {
  refuse: 'failing without a quorum',
  answerLocal: 'responding without a quorum',
} as const

/**
 * Returns the display text of each parameter of a quorum scenario. Omits the parameters that the scheme does not use.
 */
export function describeQuorumParameters({ config }: Scenario): Record<string, string> {
  const { n, w, r, scheme, ackAfter, read, versions, sloppy, hintedHandoff, unreachable, legs } = config as QuorumConfig
  const W = legs.W
  return {
    scheme: SCHEMES[scheme],
    N: `N = ${n}`,
    ...(scheme === 'leader' ? { F: `F = ${Math.min(ackAfter, n - 1)}` } : { W: `W = ${w}`, R: `R = ${r}` }),
    ...(scheme === 'quorum'
      ? {
          versions: VERSIONS[versions],
          read: READS[read],
          silent: describeFailureHandling(sloppy, hintedHandoff),
          unreachable: UNREACHABLE[unreachable],
        }
      : {}),
    ...(typeof W === 'object' && W.kind === 'exponential'
      ? { writes: `a write delay of ${W.mean} ms` }
      : typeof W === 'number'
        ? { writes: `a write delay of ${W} ms` }
        : {}),
  }
}

function describeFailureHandling(sloppy: boolean, hintedHandoff: boolean): string {
  if (!sloppy) return hintedHandoff ? 'hinted handoff' : 'strict quorums'
  return hintedHandoff ? 'sloppy quorums and hinted handoff' : 'sloppy quorums'
}
