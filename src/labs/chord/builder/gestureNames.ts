import { least } from 'd3-array'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { fewDhtNodesInSentence } from '../../../narration/dht/sentences.ts'
import type { ChordAction } from '../../../protocols/chord/config.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { ChordFrame } from '../typedRun.ts'

const PROCEDURES = {
  stabilize: 'stabilize()',
  reconcile: 'reconcile()',
  update: 'update()',
  fixFingers: 'fix_fingers()',
  checkPredecessor: 'check_predecessor()',
} as const

const formatTarget = (node: DhtId | 'all'): string => (node === 'all' ? 'all nodes' : `node ${node}`)

/** Returns the old and the new identifier if a gesture drags a node along the ring. */
export function findNodeMove(actions: readonly ChordAction[]): { from: DhtId; to: DhtId } | undefined {
  const [first, last] = [actions[0], actions.at(-1)]
  return first?.do === 'join' && last?.do === 'leave' && last.node !== 'all'
    ? { from: last.node, to: first.node }
    : undefined
}

export function nameChordGesture(actions: readonly ChordAction[], before: ChordFrame): string | undefined {
  const move = findNodeMove(actions)
  if (move) return `moved node ${move.from} to identifier ${move.to}`
  const action = actions.at(-1)
  switch (action?.do) {
    case 'join':
      return before.status(action.node) === 'up' ? `let node ${action.node} join again` : `added node ${action.node}`
    case 'create':
      return `started a ring with node ${action.node}`
    case 'leave':
      return `let ${formatTarget(action.node)} leave`
    case 'crash':
      return `crashed ${formatTarget(action.node)}`
    case 'recover':
      return `recovered ${formatTarget(action.node)}`
    case 'failPart':
      return `crashed ${action.percent}% of the nodes`
    case 'lookup':
      return `looked up key ${action.key}`
    case 'get':
      return `read key ${action.key}`
    case 'put':
      return `wrote key ${action.key}`
    case 'maintain':
      return `ran ${formatCount(action.rounds, 'round')} of maintenance`
    case 'stabilize':
    case 'reconcile':
    case 'update':
    case 'fixFingers':
    case 'checkPredecessor':
      return `ran ${PROCEDURES[action.do]} on ${formatTarget(action.node)}`
    case 'partition': {
      const side = action.groups.length === 2 ? least(action.groups.toReversed(), ({ length }) => length) : undefined
      return side && `partitioned ${sentenceToText(fewDhtNodesInSentence(side))} from the rest`
    }
    default:
      return undefined
  }
}
