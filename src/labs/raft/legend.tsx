import { TONES } from '../../scene/graphics/tones.ts'
import type { LegendEntry } from '../lab.ts'
import { RAFT_PARTITION_PAINT } from './components/RaftClusterAnnotations.tsx'
import { RaftLogEntryCell } from './components/RaftLogEntryCell.tsx'
import { NextIndexMark } from './components/RaftLogs.tsx'
import { MAJORITY_BAND_FILL } from './components/RaftMajorities.tsx'
import { ElectionTimerArc } from './components/RaftNodes.tsx'

const drawCell = (is: 'committed' | 'open' | 'deleted') => (
  <RaftLogEntryCell entry={{ term: 2, command: { do: 'noop' } }} is={is} x={16} y={2} width={32} height={23} />
)

export const raftLegend: readonly LegendEntry[] = [
  {
    drawing: (
      <g transform="translate(32 16)">
        <ElectionTimerArc radius={13} part={0.6} />
      </g>
    ),
    name: 'Election timeout',
    meaning:
      'The arc shows the time left until the timeout. The leader has no election timeout, so it has a bold ring instead.',
  },
  {
    drawing: <rect x={20} y={2} width={24} height={28} rx={6} color={TONES.message.ink} fill={MAJORITY_BAND_FILL} />,
    name: 'Majority',
    meaning:
      'A shaded server has voted for the candidate. A shaded log entry has been confirmed to the leader. If a server is down or unreachable, gray marks the others.',
  },
  {
    drawing: drawCell('open'),
    name: 'Log entry',
    meaning: 'The number is the entry’s term. The entry is pale until the server knows that it is committed.',
  },
  {
    drawing: drawCell('committed'),
    name: 'Committed entries',
    meaning: 'An entry is solid if the server knows that it is committed (up to its commitIndex).',
  },
  {
    drawing: drawCell('deleted'),
    name: 'Deleted entry',
    meaning: 'The server has recently deleted this entry, because it conflicts with the leader’s log.',
  },
  {
    drawing: (
      <g transform="translate(0 16)">
        <NextIndexMark x={28} height={24} />
      </g>
    ),
    name: 'nextIndex',
    meaning:
      'The leader sends this follower the entries after the flag. The flag moves left until the preceding entry matches.',
  },
  {
    drawing: <path {...RAFT_PARTITION_PAINT} d="M4 16h56" />,
    name: 'Network partition',
    meaning:
      'Messages cannot cross this line. Nodes with this outline, or with the same red number, are in one group and can still communicate.',
  },
]
