import { idsOfItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { formatHopCount } from '../../protocols/dht/lookupResults.ts'
import type { SolvedProblem } from '../definition.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { formatKeysBriefly } from './ringText.ts'
import {
  type ChordExerciseSolution,
  type ChordJoinOrFailureAnswer,
  type ChordLookupAnswer,
  listChangedFingerIndexes,
} from './solveExercise.ts'

/** If there are more nodes or keys than this, the headline gives their count instead of listing them. */
const MAX_LISTED_NODES = 6
const MAX_LISTED_KEYS = 4

export function workOutChordSolution(solution: ChordExerciseSolution): SolvedProblem['worked'] {
  const { answer, rows } = solution
  const nodes = rows.map(({ id, fingers, keys }) => ({ id, fingers: fingers.map(({ node }) => node), keys }))
  if (answer.kind === 'lookup')
    return {
      headline: describeLookup(answer),
      results: { owner: answer.owner, hops: answer.hops.length, nodes },
      tables: solution,
    }
  const { movedKeys, oldOwner, newOwner, changedRows } = answer
  const results = { movedKeys, oldOwner, newOwner, changedTables: idsOfItems(changedRows), nodes }
  return { headline: describeMembershipChange(answer), results, tables: solution }
}

function describeLookup({ from, key, owner, hops }: ChordLookupAnswer): string {
  if (hops.length === 0)
    return `Key ${key} belongs to node [${owner}], where the lookup starts, so the lookup takes *0 hops*.`
  const path = [from, ...hops.map(({ to }) => to)].map((id) => `[${id}]`)
  const shown = path.length > 2 * MAX_LISTED_NODES ? [...path.slice(0, 2), '…', ...path.slice(-2)] : path
  return `The lookup takes *${formatHopCount(hops.length)}*: ${shown.join(' → ')}. Key ${key} belongs to node ${owner}.`
}

const countChangedFingers = ({ changedRows }: ChordJoinOrFailureAnswer): number =>
  changedRows.flatMap(listChangedFingerIndexes).length

function describeMembershipChange(answer: ChordJoinOrFailureAnswer): string {
  const { kind, node, oldOwner, newOwner, movedKeys, changedRows } = answer
  const entries = formatCount(countChangedFingers(answer), 'entry changes', 'entries change')
  const tables =
    changedRows.length > MAX_LISTED_NODES
      ? `${changedRows.length} finger tables`
      : `the finger ${changedRows.length === 1 ? 'table' : 'tables'} of ${joinItemsWithAnd(changedRows.map(({ id }) => `[${id}]`))}`
  const change = `When [${node}] ${kind === 'join' ? 'joins' : 'fails'}, *${entries}* in ${tables}`
  if (movedKeys.length === 0) return `${change}, and no key moves.`
  const keys = formatKeysBriefly(movedKeys, MAX_LISTED_KEYS)
  return `${change}, and ${keys} ${movedKeys.length === 1 ? 'moves' : 'move'} from node [${oldOwner}] to node [${newOwner}].`
}
