// Finds the event, or the missing event, through which a pointer is wrong.

import type { Step } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import type { ChordMessage, ChordState } from '../../../protocols/chord/messages.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import { findDhtLossToDraw, findLastDhtStep, findLossesCausedBy } from '../../dht/story/dhtRun.ts'
import { say } from '../../sentence.ts'
import type { RunEvent, ValueExplanation } from '../../story/labStory.ts'
import { eventAt } from '../../story/storyParts.ts'
import type { ChordRunSurvey, FinishedChordRun } from './chordRun.ts'

type Mechanism = Pick<ValueExplanation, 'mechanisms' | 'detail' | 'lostMessage'>

/** Returns the last step in which a node replaced its successor `dead` after a timeout. */
export const findChordFallback = ({ recording }: FinishedChordRun, dead: unknown): Step<ChordState> | undefined =>
  recording.steps.findLast(
    ({ kind, before, after }) => kind === 'timer' && before?.successor === dead && after?.successor !== dead,
  )

export const findLastChordSuccessorChange = (
  { recording }: FinishedChordRun,
  id: DhtId,
): Step<ChordState> | undefined =>
  recording.steps.findLast(({ node, before, after }) => node === id && after && before?.successor !== after.successor)

/** Explains why nodes have no live successor. */
export function explainChordGaps({ run, states, unfinished }: ChordRunSurvey, gaps: readonly DhtId[]): Mechanism {
  // The corrected protocol fills an exhausted successor list with identifiers that belong to no node.
  const listed = distinctItems(gaps.flatMap((id) => successorListOf(states.get(id) as ChordState)))
  const known = listed.filter((id) => run.end.status(id) !== undefined)
  const unanswered = run.recording.messages.findLast(
    ({ from, to, lost }) => lost && unfinished.has(from as DhtId) && known.includes(to as DhtId),
  )
  const silence = unanswered && say`${node(unanswered.from)} got no reply from ${node(unanswered.to)}`
  const successors =
    known.length === 0
      ? `, only the placeholder IDs ${LIST_WITHOUT_SERIAL_COMMA.format(listed.map(String))}`
      : say` other than ${nodes(known)}, which no longer ${known.length > 1 ? 'respond' : 'responds'}`
  return {
    mechanisms: [
      ...gaps.flatMap((id) => describeAdoptionOfDeadNode(run, id)),
      ...eventAt(unanswered?.endStep, silence),
    ],
    detail: say`${nodes(gaps)} ${gaps.length > 1 ? 'know' : 'knows'} no successor${successors}`,
    lostMessage: findDhtLossToDraw(run, unanswered),
  }
}

function describeAdoptionOfDeadNode(run: FinishedChordRun, id: DhtId): RunEvent[] {
  const change = findLastChordSuccessorChange(run, id)
  const adopted = change?.facts.some(({ kind }) => kind === 'stabilized') ? change.after?.successor : undefined
  if (!change || adopted == null || run.recording.statusAt(adopted, change.index) !== 'crashed') return []
  return eventAt(change.index, say`${node(id)} made ${node(adopted)} its successor without checking that it is alive`)
}

/** Returns the message that the latest stabilize() of a node has lost on the way to or from `successor`. */
function explainLossInStabilize({ run }: ChordRunSurvey, id: DhtId, successor: DhtId): Mechanism | undefined {
  const start = findLastDhtStep(run, 'stabilize', id) ?? findLastDhtStep(run, 'join', id)
  const loss = findLossesCausedBy(run, start).findLast(
    ({ message, from, to }) =>
      [from, to].every((end) => end === id || end === successor) &&
      ['askPredecessor', 'predecessor', 'notify'].includes((message as ChordMessage).kind),
  )
  if (loss === undefined || id === successor) return undefined
  const says =
    (loss.message as ChordMessage).kind === 'notify'
      ? say`${node(successor)} was not notified, so it does not know ${node(id)} as its predecessor`
      : say`${node(id)} got no reply from ${node(successor)} and could not finish stabilize()`
  return { mechanisms: eventAt(loss.endStep, says), lostMessage: findDhtLossToDraw(run, loss) }
}

/** Explains why `successor` does not have node `id` as its predecessor. */
export function explainMissingChordNotify(survey: ChordRunSurvey, id: DhtId, successor: DhtId): Mechanism {
  const { run, states } = survey
  const predecessor = states.get(successor)?.predecessor ?? null
  if (predecessor !== null && !states.has(predecessor))
    return { detail: say`${node(successor)} still points back to ${node(predecessor)}, which no longer responds` }
  const hasStabilized = run.recording.messages.some(
    ({ from, message }) => from === id && ['askPredecessor', 'notify'].includes((message as ChordMessage).kind),
  )
  const detail = hasStabilized
    ? say`${node(successor)} does not have ${node(id)} as its predecessor`
    : say`${node(id)} has not run stabilize() yet`
  return explainLossInStabilize(survey, id, successor) ?? { detail }
}

/** Explains why the member before `skipped` does not point to it. */
export function explainSkippedChordNode(survey: ChordRunSurvey, skipped: DhtId): Mechanism {
  const { run, members, best, states } = survey
  const own = best.get(skipped)
  if (own == null) return explainChordGaps(survey, [skipped])
  const position = members.indexOf(skipped)
  const [id, next] = [members.at(position - 1), members[(position + 1) % members.length]] as [DhtId, DhtId]
  const timeout = findChordFallback(run, skipped)
  // A node that was adopted again after the timeout is skipped for another reason.
  if (timeout && states.get(timeout.node as DhtId)?.successor !== skipped) {
    const says = say`${node(timeout.node as DhtId)} got no reply from ${node(skipped)} and marked it dead`
    return { mechanisms: eventAt(timeout.index, says) }
  }
  const successor = best.get(id)
  if (successor == null) return explainChordGaps(survey, [id])
  if (own !== next) return { detail: say`${node(skipped)} points to ${node(own)} instead of ${node(next)}` }
  if (states.get(own)?.predecessor !== skipped) return explainMissingChordNotify(survey, skipped, own)
  const detail = say`${node(id)} still points to ${id === successor ? 'itself' : node(successor)}`
  return explainLossInStabilize(survey, id, successor) ?? { detail }
}
