import { errorSegment, keySegment, nodeSegment, type Sentence, say } from '../../../engine/kernel/role.ts'
import { comparedDhtTitle } from '../../../experiments/overlays/contenders.ts'
import { legsAt, type Race, type Trip } from './race.ts'

const LIST = new Intl.ListFormat('en-GB')
const titles = (trips: readonly Trip[]): string => LIST.format(trips.map(({ name }) => comparedDhtTitle(name)))

/** Builds a clause such as "CAN finishes" or "Chord and CAN finish". Returns no clause if the list of runs is empty. */
function clause(trips: readonly Trip[], ofOne: string, ofMany: string): string[] {
  if (trips.length === 0) return []
  return [`${trips.length === 5 ? 'all five DHTs' : titles(trips)} ${trips.length === 1 ? ofOne : ofMany}`]
}

export function sentenceAt(race: Race, step: number): Sentence {
  if (step === 0) return opening(race)
  if (step === race.end) return closing(race)
  const underWay = race.runs.filter(({ end }) => end > step)
  const waiting = underWay.filter((trip) => legsAt(trip, step).some(({ isUnanswered }) => isUnanswered))
  const going = underWay.filter((trip) => !waiting.includes(trip))
  if (going.length === race.runs.length)
    return say`At step ${`${step}`}, all five lookups from node ${nodeSegment(race.from)} move toward ${keySegment(race.key)}, each using its own distance metric.`
  const ending = race.runs.filter(({ end }) => end === step)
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
    ...clause(going, 'is still routing', 'are still routing'),
  ]
  return [`At step ${step}, ${clauses.join('; ')}.`]
}

function opening({ from, key: sought, networks: { workload, live } }: Race): Sentence {
  const failed = workload.nodes - live.length
  const asks = say`Node ${nodeSegment(from)} looks up ${keySegment(sought)} in five DHTs with the same ${workload.nodes.toLocaleString('en')} nodes.`
  return failed === 0
    ? say`A distributed hash table (DHT) finds the node that stores a key. ${asks}`
    : say`${asks} ${errorSegment(`${failed.toLocaleString('en')} nodes have crashed`)}, and no routing table has been repaired.`
}

function closing({ runs, key: sought }: Race): Sentence {
  const [missing] = clause(
    runs.filter(({ isCorrect }) => !isCorrect),
    'does',
    'do',
  )
  if (missing !== undefined) return say`Without repair, ${missing} not find the correct node for ${keySegment(sought)}.`
  const owners = new Set(runs.map(({ owner }) => owner)).size
  const who =
    owners === 1
      ? 'This time they all assign the key to the same node'
      : `Their rules differ, so they assign the key to ${owners} different nodes`
  return say`All five DHTs find the node responsible for ${keySegment(sought)}. ${who}.`
}

/** Returns a short description of one DHT's action at a step. */
export function deedAt(trip: Trip, step: number): string {
  const { from, owner, responsible, isCorrect } = trip
  if (step === 0) return `Starts at node ${from}`
  if (step >= trip.end) {
    if (owner === null) return responsible === undefined ? 'Zone has no owner' : `No route to ${responsible}`
    return isCorrect ? `Found node ${owner}` : `Found ${owner}, not ${responsible}`
  }
  const legs = legsAt(trip, step)
  const silent = legs.filter(({ isUnanswered }) => isUnanswered)
  const told = silent.length > 0 ? silent : legs
  const whom = told.length > 2 ? `${told.length} nodes` : told.map(({ to }) => to).join(', ')
  if (silent.length > 0) return `No reply: ${whom}`
  return trip.name === 'kademlia' ? `${from} queries ${whom}` : `Hop: ${legs[0]?.from} → ${whom}`
}

/** Returns the label of a step in the timeline and the table, usually the IDs of the contacted nodes. */
export function stopAt(trip: Trip, step: number): string {
  if (step === 0) return String(trip.from)
  if (step === trip.end) return trip.owner === null ? 'failed' : 'reply'
  return legsAt(trip, step)
    .map(({ to, isUnanswered }) => (isUnanswered ? `×${to}` : to))
    .join(', ')
}
