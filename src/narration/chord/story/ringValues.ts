import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import { nodesWithWrongPointers } from '../../../protocols/chord/checks/properties.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import { type DhtValue, verbOfDhtStep } from '../../dht/story/dhtRun.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import type { ChordRunSurvey } from './chordRun.ts'
import {
  explainChordGaps,
  explainMissingChordNotify,
  explainSkippedChordNode,
  findChordFallback,
  findLastChordSuccessorChange,
} from './wrongPointers.ts'

const NO_RING = { kind: 'noRing', outcome: 'There is no ring' }

const formatNodes = (ids: readonly DhtId[]) => sentenceToText(nodes(ids))

/** Measures the most serious problem of the ring. A node that is still joining has its own value. */
export function measureChordRing(survey: ChordRunSurvey): DhtValue {
  const { run, live, members, states, best, cycles, ring, gaps, unfinished } = survey
  const describe = (reading: string, isBad: boolean, explain: () => ValueExplanation): DhtValue => ({
    id: 'ring',
    label: 'Ring',
    reading: textReading(reading),
    isBad,
    // The finger table would take the place of the pointers.
    explain: () => ({ ...explain(), show: { fingers: false } }),
  })
  if (members.length === 0) return describe('None', run.end.addresses.length > 0, () => NO_RING)

  if (gaps.length > 0) {
    const endOf = (id: DhtId) => {
      const successor = states.get(id)?.successor as DhtId
      return run.end.status(successor) === undefined ? id : successor
    }
    const evidence = distinctItems(gaps.map(endOf))
    const note = {
      title: `The ring ends at ${formatNodes(evidence)}`,
      text: `${capitalize(formatNodes(gaps))} ${gaps.length === 1 ? 'has' : 'have'} no live successor.`,
    }
    const where = evidence.length > 1 ? ` in ${evidence.length} places` : ''
    const explain = () => ({
      kind: 'ringBroken',
      outcome: `The ring is broken: ${formatNodes(gaps)} ${gaps.length === 1 ? 'has' : 'have'} no live successor`,
      ...explainChordGaps(survey, gaps),
    })
    return { ...describe(`Broken${where}`, true, explain), fullText: gaps.join(), evidence, note }
  }

  if (cycles.length > 1)
    return describe(`Split into ${cycles.length} rings`, true, () => ({
      kind: 'ringSplit',
      outcome: `The nodes have split into ${cycles.length} rings`,
      ...describeSplit(survey),
    }))

  const onRing = new Set(ring)
  const skipped = members.filter((id) => !onRing.has(id) && !unfinished.has(id))
  if (skipped.length > 0)
    return describe(`Skips ${formatCount(skipped.length, 'node')}`, true, () => ({
      kind: 'nodeSkipped',
      outcome: `The ring skips ${formatNodes(skipped)}`,
      ...explainSkippedChordNode(survey, skipped[0] as DhtId),
    }))

  const [first] = live as [DhtId]
  if (live.length === 1)
    return describe(`Only node ${first}`, false, () => ({
      kind: 'ringOfOne',
      outcome: `The ring has only node ${first}`,
    }))

  const bypassing = ring.filter((id) => states.get(id)?.successor !== best.get(id))
  if (bypassing.length > 0)
    return describe('Kept by successor lists', false, () => {
      const id = bypassing[0] as DhtId
      return {
        kind: 'ringSurvives',
        outcome: 'The ring is closed only through successor lists',
        detail: say`${node(id)} has to skip ${node(states.get(id)?.successor as DhtId)}, which no longer responds, and use ${node(best.get(id) as DhtId)}`,
      }
    })

  const unaware = ring.findIndex((one, i) => {
    const predecessor = states.get(one)?.predecessor ?? -1
    return (
      ring.length > 1 && predecessor !== ring.at(i - 1) && !(unfinished.has(predecessor) && states.has(predecessor))
    )
  })
  if (unaware >= 0)
    return describe('Has a wrong predecessor', true, () => ({
      kind: 'predecessorWrong',
      outcome: `Node ${ring[unaware]} lacks its correct predecessor`,
      ...explainMissingChordNotify(survey, ring.at(unaware - 1) as DhtId, ring[unaware] as DhtId),
    }))
  return describe('Intact', false, () => explainClosedRing(survey))
}

function describeSplit({ run, members, best }: ChordRunSurvey): Pick<ValueExplanation, 'mechanisms' | 'detail'> {
  const i = members.findIndex((id, at) => best.get(id) !== members[(at + 1) % members.length])
  const [id, skipped] = [members[i], members[(i + 1) % members.length]] as [DhtId, DhtId]
  const successor = best.get(id)
  if (successor == null) return {}
  const target = successor === id ? 'itself' : node(successor)
  const { kind, before, index } = findLastChordSuccessorChange(run, id) ?? {}
  const hasFallenBack = kind === 'timer' && before && !successorListOf(before).includes(skipped)
  const fallback = say`${node(id)} fell back on its successor list, which lacked ${node(skipped)}, and now points to ${target}`
  return {
    mechanisms: hasFallenBack ? eventAt(index, fallback) : [],
    detail: say`${node(id)} points to ${target} instead of ${node(skipped)}, the next live node`,
  }
}

/** Tells how a closed ring has dealt with the latest change of membership. */
function explainClosedRing({ run, states, lastChange }: ChordRunSurvey): ValueExplanation {
  const closed = { kind: 'ringCorrect', outcome: 'The ring is closed' }
  if (lastChange === undefined || states.has(lastChange.node as DhtId)) return closed
  const gone = lastChange.node as DhtId
  const fallback = findChordFallback(run, gone)
  const successor = states.get(fallback?.node as DhtId)?.successor
  if (fallback && successor != null)
    return {
      kind: 'ringRepaired',
      outcome: 'The ring is repaired',
      mechanisms: eventAt(
        fallback.index,
        say`${node(fallback.node as DhtId)} got no reply from ${node(gone)}, fell back on its successor list and now points to ${node(successor)}`,
      ),
    }
  if (verbOfDhtStep(lastChange) === 'leave')
    return {
      ...closed,
      mechanisms: eventAt(lastChange.index, say`${node(gone)} introduced its neighbors to each other before it left`),
    }
  const check = run.recording.steps
    .slice(lastChange.index)
    .find(({ facts }) => facts.some(({ kind }) => kind === 'closerSuccessorTimedOut'))
  return {
    ...closed,
    mechanisms: eventAt(
      check?.index,
      check &&
        say`${node(check.node as DhtId)} checked a closer successor before adopting it, got no reply and kept its current successor`,
    ),
  }
}

/** Counts the nodes with a wrong successor, predecessor or successor list. */
export function measureOutdatedChordPointers(survey: ChordRunSurvey): DhtValue {
  const { run } = survey
  // No pointer can lead to a node that has not found its successor yet.
  const outdated = nodesWithWrongPointers({ ...survey, live: survey.members })
  return {
    id: 'pointers',
    label: 'Nodes with outdated pointers',
    reading: countReading(outdated.length),
    isDetail: true,
    // A join that has not yet stabilized leaves these pointers behind.
    request: run.changes.findLast(({ action }) => action.do === 'join')?.step.action,
    explain(causes) {
      const show = { fingers: false, ...(run.scenario.config.successors > 1 && { lists: true }) }
      if (survey.members.length === 0) return { ...NO_RING, show }
      if (outdated.length === 0)
        return { kind: 'pointersCorrect', outcome: 'All successors and predecessors are correct', show }
      const outcome = `Pointers are outdated at ${formatCount(outdated.length, 'node')}${formatInsteadOf(causes)}`
      return { kind: 'pointersOutdated', outcome, show }
    },
  }
}
