import { withoutItems } from '../../../engine/text/collections.ts'
import { LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import type { LiveIncident } from '../../live/LiveSystem.ts'
import { toLiveScenarioFile } from '../../live/liveScenario.ts'
import { LIVE_BLOCK_mb, LIVE_DATANODES, LIVE_HDFS_CONFIG, rackOfLiveDatanode } from './liveCluster.ts'

export interface LiveDiskFailure {
  readonly node: string
  readonly at_s: number
}

/** Rebuilds a loss with one block on the same datanodes, which crash at nearly the same intervals. */
export function buildLostBlockIncident(
  block: string,
  failures: readonly LiveDiskFailure[],
  timeout_s: number,
): Omit<LiveIncident, 'at_s'> {
  const first_s = failures[0]?.at_s ?? 0
  const nodes = failures.map(({ node }) => node)
  // A spare datanode in any other rack could take a replica from the datanodes of the incident.
  const spares = withoutItems(LIVE_DATANODES, nodes).filter(
    (node) => rackOfLiveDatanode(node) === rackOfLiveDatanode(nodes[0] ?? node),
  )
  const workers = [...nodes, ...spares.slice(0, nodes.length < 5 ? 2 : 1)].map((name) => ({
    name,
    rack: rackOfLiveDatanode(name),
  }))
  // The figure counts a datanode's silence from its last heartbeat. Each crash directly follows a heartbeat, so that
  // the labels agree with the sentences.
  const { heartbeat_s } = LIVE_HDFS_CONFIG
  const crashes = failures.map(({ node, at_s }) => ({
    node,
    after_s: heartbeat_s * Math.floor((at_s - first_s) / heartbeat_s),
  }))
  const show = { repair: true }
  const bytes = LIVE_BLOCK_mb * 2 ** 20
  const file = 'log.txt'
  const check = [{ path: 'blocks.0.replicas.length', equals: nodes.length }]
  return {
    text: `Block ${block} was only on ${LIST_WITHOUT_SERIAL_COMMA.format(nodes)}, which failed before a repair.`,
    scenario: toLiveScenarioFile('mapreduce', {
      title: 'A lost block from the live system',
      config: { workers, replication: nodes.length, timeout_s },
      actions: [
        { do: 'write', file, bytes },
        ...crashes.map(({ node, after_s }) => ({
          do: 'crash',
          node,
          at_ms: 100 + 1000 * (3 * heartbeat_s + after_s),
        })),
        { do: 'read', file, length: bytes },
      ],
      beats: [
        {
          at: `fileWritten(${file})`,
          label: 'Before the failure',
          claim: `This replay calls the lost block blk_1. With a replication factor of ${nodes.length}, it is *stored on ${LIST_WITHOUT_SERIAL_COMMA.format(nodes)}*.`,
          check,
        },
        ...crashes.map(({ node, after_s }, i) => ({
          at: `crash @${node}`,
          label: `${node} fails`,
          claim:
            i === 0
              ? `The disk of [${node}] *fails*. The namenode waits for its timeout of ${timeout_s} s before it orders a copy.`
              : `The disk of [${node}] *fails ${after_s > 0 ? `${after_s} s after the first disk` : 'at almost the same moment'}*, before the block has been copied.`,
          check,
          show,
        })),
        {
          at: 'end',
          label: 'Lost',
          claim: 'Every disk with a replica is destroyed, so there is nothing left to copy. *The block is lost*.',
          notes:
            'A new disk is empty, so it cannot bring the block back. More replicas give the namenode more time to repair a block.',
          check: [{ path: 'reads.0.bytes', equals: null }],
          show: { repair: false },
        },
      ],
    }),
  }
}
