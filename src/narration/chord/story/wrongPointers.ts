// Finds the event, or the missing event, through which a pointer is wrong.
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import type { ChordMessage, ChordState } from '../../../protocols/chord/messages.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import { findDhtLossToDraw, findLastDhtStep, findLossesCausedBy } from '../../dht/story/dhtRun.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { type ChordRunSurvey, describeEditedChordLine, type FinishedChordRun } from './chordRun.ts'

type Mechanism = Pick<ValueExplanation, 'mechanism' | 'lostMessage'>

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
  const known = distinctItems(gaps.flatMap((id) => successorListOf(states.get(id) as ChordState))).filter(
    (id) => run.end.status(id) !== undefined,
  )
  const unanswered = run.recording.messages.findLast(
    ({ from, to, lost }) => lost && unfinished.has(from as DhtId) && known.includes(to as DhtId),
  )
  return { mechanism: describeDeadSuccessors(run, gaps, known), lostMessage: findDhtLossToDraw(run, unanswered) }
}

function describeDeadSuccessors(run: FinishedChordRun, gaps: readonly DhtId[], known: readonly DhtId[]): Sentence {
  const edit = known.some((id) => run.end.status(id) === 'stopped') && describeEditedChordLine(run, 'left.successor')
  if (edit) return edit
  const subject = say`${nodes(gaps)} ${gaps.length > 1 ? 'know' : 'knows'}`
  if (known.length === 0) {
    const placeholders = distinctItems(gaps.flatMap((id) => successorListOf(run.end.state(id) as ChordState)))
    return say`${subject} no successor, only the placeholder IDs ${LIST_WITHOUT_SERIAL_COMMA.format(placeholders.map(String))}`
  }
  const change = gaps.length === 1 ? findLastChordSuccessorChange(run, gaps[0] as DhtId) : undefined
  const adopted = change?.facts.some(({ kind }) => kind === 'stabilized') ? change.after?.successor : undefined
  if (change && adopted != null && run.recording.statusAt(adopted, change.index) === 'crashed')
    return say`${nodes(gaps)} made ${node(adopted)} its successor without checking that it is alive, and knows no live successor`
  return say`${subject} no successor other than ${nodes(known)}, which no longer ${known.length > 1 ? 'respond' : 'responds'}`
}

/** Returns the message that the latest stabilize() of a node has lost on the way to or from `successor`. */
function explainLossInStabilize({ run }: ChordRunSurvey, id: DhtId, successor: DhtId): Mechanism | undefined {
  const start = findLastDhtStep(run, 'stabilize', id) ?? findLastDhtStep(run, 'join', id)
  const loss = findLossesCausedBy(run, start).findLast(
    ({ message, from, to }) =>
      (from === successor || to === successor) &&
      ['askPredecessor', 'predecessor', 'notify'].includes((message as ChordMessage).kind),
  )
  if (loss === undefined) return undefined
  const mechanism =
    (loss.message as ChordMessage).kind === 'notify'
      ? say`${node(successor)} was not notified, so it does not know ${node(id)} as its predecessor`
      : say`${node(id)} got no reply from ${node(successor)} and could not finish stabilize()`
  return { mechanism, lostMessage: findDhtLossToDraw(run, loss) }
}

/** Explains why `successor` does not have node `id` as its predecessor. */
export function explainMissingChordNotify(survey: ChordRunSurvey, id: DhtId, successor: DhtId): Mechanism {
  const { run, states } = survey
  const predecessor = states.get(successor)?.predecessor ?? null
  const isStale = predecessor !== null && !states.has(predecessor)
  const edit = isStale
    ? describeEditedChordLine(run, 'check.nil', 'rectify.query')
    : (describeEditedChordLine(run, 'stabilize.notify') ??
      (predecessor === null ? undefined : describeEditedChordLine(run, 'notify.if')))
  if (edit) return { mechanism: edit }
  if (isStale)
    return { mechanism: say`${node(successor)} still points back to ${node(predecessor)}, which no longer responds` }
  const waiting = say`${node(successor)} learns about ${node(id)} only when ${node(id)} next runs stabilize()`
  return explainLossInStabilize(survey, id, successor) ?? { mechanism: waiting }
}

/** Explains why the member before `skipped` does not point to it. */
export function explainSkippedChordNode(survey: ChordRunSurvey, skipped: DhtId): Mechanism {
  const { run, members, best, states } = survey
  const own = best.get(skipped)
  if (own == null) return explainChordGaps(survey, [skipped])
  const position = members.indexOf(skipped)
  const [id, next] = [members.at(position - 1), members[(position + 1) % members.length]] as [DhtId, DhtId]
  const edit = members.some((one) => best.get(one) === one) ? describeEditedChordLine(run, 'stabilize.if') : undefined
  if (edit) return { mechanism: edit }
  const timeout = findChordFallback(run, skipped)
  // A node that was adopted again after the timeout is skipped for another reason.
  if (timeout && states.get(timeout.node as DhtId)?.successor !== skipped)
    return { mechanism: say`${node(timeout.node as DhtId)} got no reply from ${node(skipped)} and marked it dead` }
  const successor = best.get(id)
  if (successor == null) return explainChordGaps(survey, [id])
  if (own !== next) return { mechanism: say`${node(skipped)} points to ${node(own)} instead of ${node(next)}` }
  if (states.get(own)?.predecessor !== skipped) return explainMissingChordNotify(survey, skipped, own)
  const waiting: Sentence = say`${node(id)} points to ${id === successor ? 'itself' : node(successor)} until it next runs stabilize()`
  const adoption = describeEditedChordLine(run, 'stabilize.adopt')
  return (adoption ? undefined : explainLossInStabilize(survey, id, successor)) ?? { mechanism: adoption ?? waiting }
}
