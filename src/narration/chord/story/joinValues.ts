import type { Step } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import type { DhtValue } from '../../dht/story/dhtRun.ts'
import { explainFailedDhtJoin } from '../../dht/story/joinValues.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { textReading } from '../../story/outcome.ts'
import type { ChordRunSurvey } from './chordRun.ts'
import { describeChordHandover } from './storageValues.ts'
import { explainMissingChordNotify, explainSkippedChordNode } from './wrongPointers.ts'

export function measureChordJoins(survey: ChordRunSurvey): DhtValue[] {
  const { run, joins, best, ring } = survey
  const reachable = new Set([...ring, ...[...best].flatMap(([id, successor]) => (id === successor ? [] : successor))])
  // A node that the user has added matters more than one that the lesson adds later.
  const added = run.changes.findLast(({ action }) => action.do === 'join')?.step.node
  const featured = added ?? joins[0]?.node
  const values = joins.map((join) => ({
    id: `join:${join.node}`,
    label: `Node ${join.node}`,
    about: 'stuckWork' as const,
    request: join.action,
    isDetail: join.node !== featured,
    evidence: [join.node as DhtId],
    ...measureJoin(survey, join, reachable.has(join.node as DhtId)),
  }))
  // A later join can fail merely through an earlier failure, so the oldest failure comes first.
  return [...values.filter(({ isBad }) => isBad).reverse(), ...values.filter(({ isBad }) => !isBad)]
}

function measureJoin(survey: ChordRunSurvey, join: Step, isReachable: boolean): Omit<DhtValue, 'id' | 'label'> {
  const { run, rules, states, best, members, unfinished } = survey
  const id = join.node as DhtId
  const { successor = null, predecessor = null } = run.end.state(id) ?? {}
  const text =
    best.get(id) === null
      ? `Node ${successor} cannot reply, so stabilize() fails.`
      : 'No live node has it as its successor.'
  const notJoined = {
    reading: textReading('Still joining'),
    isBad: true,
    note: { title: `Node ${id} has not joined`, text },
  }
  const outcome = `Node ${id} has not finished joining`
  if (!states.has(id)) {
    const reading = textReading(run.end.status(id) === 'crashed' ? 'Down' : 'Has left')
    return unfinished.has(id)
      ? {
          reading,
          namesItsCause: true,
          explain: () => ({ kind: 'joinAbandoned', outcome: `Node ${id} is gone before it has finished joining` }),
        }
      : { reading, isDetail: true, evidence: [] }
  }
  if (successor === null)
    return {
      ...notJoined,
      reading: textReading('Has no successor'),
      explain: (causes) => explainFailedDhtJoin(run, rules, join, causes),
    }
  if (unfinished.has(id))
    return { ...notJoined, explain: () => ({ kind: 'nodeSkipped', outcome, ...explainSkippedChordNode(survey, id) }) }
  // The ring's own value explains this state.
  if (!isReachable)
    return { reading: textReading('Unreachable'), isBad: true, note: { title: `Node ${id} is unreachable`, text } }
  if (predecessor === null && members.length > 1)
    return {
      reading: textReading('Has no predecessor'),
      isBad: true,
      explain: () => ({
        kind: 'predecessorWrong',
        outcome: `Node ${id} has no predecessor`,
        ...explainMissingChordNotify(survey, members.at(members.indexOf(id) - 1) as DhtId, id),
      }),
    }
  return { reading: textReading('Joined'), explain: () => explainCompletedJoin(survey, join) }
}

function explainCompletedJoin(survey: ChordRunSurvey, join: Step): ValueExplanation {
  const id = join.node as DhtId
  const { predecessor, successor } = survey.states.get(id) ?? {}
  const handover = describeChordHandover(survey, join)
  const neighbors = distinctItems([predecessor, successor] as DhtId[])
  return {
    kind: 'nodeJoined',
    outcome: `Node ${id} has joined${handover ? `, and ${handover.text}` : ''}`,
    detail: say`stabilization has linked ${node(id)} to ${nodes(neighbors)}`,
    // After an automatic repair, the new node has a finger table that is worth showing.
    ...(!survey.run.scenario.config.autoRepair && { show: { fingers: false } }),
  }
}
