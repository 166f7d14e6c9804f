import type { Sentence } from '../../../../../engine/record/stepNote.ts'
import { withoutItems } from '../../../../../engine/text/collections.ts'
import { formatWithSeparators, LIST_WITHOUT_SERIAL_COMMA } from '../../../../../engine/text/plural.ts'
import { getDhtDisplayName } from '../../../../../experiments/overlays/dhtAdapters.ts'
import { keyInSentence, nodeInSentence, say, wrongValueInSentence } from '../../../../../narration/sentence.ts'
import {
  type DhtLookupRun,
  getLookupHopsAtStep,
  type LookupComparedAcrossDhts,
} from '../../../../../page-models/overlays/compare/lookupComparison.ts'

/** Builds a clause such as "CAN finishes" or "Chord and CAN finish". Returns no clause if the list of runs is empty. */
function clause(runs: readonly DhtLookupRun[], singular: string, plural: string): string[] {
  if (runs.length === 0) return []
  const titles = LIST_WITHOUT_SERIAL_COMMA.format(runs.map(({ name }) => getDhtDisplayName(name)))
  return [`${runs.length === 5 ? 'all five DHTs' : titles} ${runs.length === 1 ? singular : plural}`]
}

export function narrateDhtComparison(comparison: LookupComparedAcrossDhts, step: number): Sentence {
  if (step === 0) return narrateFirstStep(comparison)
  if (step === comparison.end) return narrateLastStep(comparison)
  const unfinished = comparison.runs.filter(({ end }) => end > step)
  const waiting = unfinished.filter((run) => getLookupHopsAtStep(run, step).some(({ isUnanswered }) => isUnanswered))
  const routing = withoutItems(unfinished, waiting)
  if (routing.length === comparison.runs.length)
    return say`At step ${`${step}`}, all five lookups from node ${nodeInSentence(comparison.from)} move toward ${keyInSentence(comparison.key)}, each using its own distance metric.`
  const ending = comparison.runs.filter(({ end }) => end === step)
  const clauses = [
    ...clause(
      ending.filter(({ owner }) => owner !== null),
      'finishes',
      'finish',
    ),
    ...clause(
      ending.filter(({ owner }) => owner === null),
      'fails',
      'fail',
    ),
    ...clause(waiting, 'waits for a crashed node', 'wait for a crashed node'),
    ...clause(routing, 'is still routing', 'are still routing'),
  ]
  return [`At step ${step}, ${clauses.join('; ')}.`]
}

function narrateFirstStep({ from, key: sought, networks: { workload, live } }: LookupComparedAcrossDhts): Sentence {
  const failed = workload.nodes - live.length
  const asks = say`Node ${nodeInSentence(from)} looks up ${keyInSentence(sought)} in five DHTs with the same ${formatWithSeparators(workload.nodes)} nodes.`
  return failed === 0
    ? say`A distributed hash table (DHT) finds the node that stores a key. ${asks}`
    : say`${asks} ${wrongValueInSentence(`${formatWithSeparators(failed)} nodes have crashed`)}, and no routing table has been repaired.`
}

function narrateLastStep({ runs, key: sought }: LookupComparedAcrossDhts): Sentence {
  const [missing] = clause(
    runs.filter(({ isCorrect }) => !isCorrect),
    'does',
    'do',
  )
  if (missing !== undefined)
    return say`${missing} not find the correct node for ${keyInSentence(sought)}, because the lookup found no route around the crashed nodes, and nothing has repaired the routing tables.`
  const owners = new Set(runs.map(({ owner }) => owner)).size
  const explanation =
    owners === 1
      ? 'This time they all assign the key to the same node'
      : `Their rules differ, so they assign the key to ${owners} different nodes`
  return say`All five DHTs find the node responsible for ${keyInSentence(sought)}. ${explanation}.`
}

/** Returns a short description of one DHT's action at a step. */
export function describeDhtLookupStep(run: DhtLookupRun, step: number): string {
  const { from, owner, responsible, isCorrect } = run
  if (step === 0) return `Starts at node ${from}`
  if (step >= run.end) {
    if (owner === null) return responsible === undefined ? 'Zone has no owner' : `No route to ${responsible}`
    return isCorrect ? `Found node ${owner}` : `Found ${owner}, not ${responsible}`
  }
  const legs = getLookupHopsAtStep(run, step)
  const silent = legs.filter(({ isUnanswered }) => isUnanswered)
  const shown = silent.length > 0 ? silent : legs
  const targets = shown.length > 2 ? `${shown.length} nodes` : shown.map(({ to }) => to).join(', ')
  if (silent.length > 0) return `No reply: ${targets}`
  return run.name === 'kademlia' ? `${from} queries ${targets}` : `Hop: ${legs[0]?.from} → ${targets}`
}

/** Returns the label of a step in the timeline and the table, usually the IDs of the contacted nodes. */
export function formatDhtStepLabel(run: DhtLookupRun, step: number): string {
  if (step === 0) return String(run.from)
  if (step === run.end) return run.owner === null ? 'failed' : 'reply'
  return getLookupHopsAtStep(run, step)
    .map(({ to, isUnanswered }) => (isUnanswered ? `×${to}` : to))
    .join(', ')
}
