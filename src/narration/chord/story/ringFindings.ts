import type { Fact } from '../../../engine/kernel/fact.ts'
import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { ChordRingAnalysis } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordAction, ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordMessage, ChordState } from '../../../protocols/chord/messages.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import {
  type DhtStoryRules,
  describeDhtAbsence,
  describeDhtLoss,
  explainFailedDhtJoin,
  findLastDhtStep,
  findLossesCausedBy,
  listMembershipChanges,
  verbOfDhtStep,
} from '../../dht/story/dhtRun.ts'
import { say } from '../../sentence.ts'
import type { FinishedRun, UserChange } from '../../story/labStory.ts'
import { createBadFinding, createFinding, type RunFinding, stepOfFirstChange } from '../../story/storyParts.ts'
import { formatSuccessorList } from '../phrases.ts'

export type FinishedChordRun = FinishedRun<ChordState, ChordConfig, Fact, ChordAction>

/** The effect of each line of pseudocode that the user can disable or replace. */
const EFFECTS_OF_EDITS = {
  'stabilize.if': 'the edited stabilize() lets a node choose itself as its successor',
  'stabilize.adopt': 'the edited stabilize() never adopts a closer successor',
  'stabilize.notify': 'the edited stabilize() never notifies the successor',
  'notify.if': 'the edited notify() never replaces an existing predecessor',
  'notify.transfer': 'the edited notify() transfers no keys to a new predecessor',
  'check.nil': 'the edited check_predecessor() keeps a dead predecessor',
  'left.successor': 'the edited on_leave() keeps a successor that has left',
  'rectify.query': 'the edited rectify() never checks whether the predecessor is alive',
}

/** Returns the effect of the first of these lines that the user has edited, if the edit changes the outcome. */
export function blameEditedChordLine(
  run: FinishedChordRun,
  ...lines: (keyof typeof EFFECTS_OF_EDITS)[]
): Sentence | undefined {
  const { without = [], instead = {} } = run.scenario
  const edited = lines.find((line) => without.includes(line) || line in instead)
  // The edits of a lesson are not tested.
  const isHarmless = run.experiments.some(
    ({ change, matters }) => !matters && change.settings?.some((path) => path === 'without' || path === 'instead'),
  )
  return edited && !isHarmless ? [EFFECTS_OF_EDITS[edited]] : undefined
}

/** Returns the most serious problem with the successors and predecessors, or undefined if all are correct. */
export function explainWrongChordPointers(
  run: FinishedChordRun,
  rules: DhtStoryRules,
  { live, members, states, best, cycles }: ChordRingAnalysis,
): RunFinding | undefined {
  const stateOf = (id: DhtId) => states.get(id) as ChordState
  const isJoiner = (id: DhtId) => findLastDhtStep(run, 'join', id) !== undefined
  const lossInStabilize = (id: DhtId, successor: DhtId, missed: Sentence) => {
    const start = findLastDhtStep(run, 'stabilize', id) ?? findLastDhtStep(run, 'join', id)
    const loss = findLossesCausedBy(run, start).findLast(
      ({ message, from, to }) =>
        (from === successor || to === successor) &&
        ['askPredecessor', 'predecessor', 'notify'].includes((message as ChordMessage).kind),
    )
    if (loss === undefined) return undefined
    const { predecessor } = stateOf(successor)
    const kept = predecessor === null ? '' : say`, so ${node(successor)} keeps ${node(predecessor)} as its predecessor`
    return say`${describeDhtLoss(run, rules, loss)}${(loss.message as ChordMessage).kind === 'notify' ? kept : say`, so ${missed}`}`
  }
  const explainMissingNotify = (id: DhtId, successor: DhtId): Sentence => {
    const { predecessor } = stateOf(successor)
    if (predecessor !== null && !states.has(predecessor))
      return (
        blameEditedChordLine(run, 'check.nil', 'rectify.query') ??
        say`${node(successor)} has not yet noticed that its predecessor, ${node(predecessor)}, ${describeDhtAbsence(run, predecessor)}`
      )
    return (
      blameEditedChordLine(run, 'stabilize.notify') ??
      (predecessor === null ? undefined : blameEditedChordLine(run, 'notify.if')) ??
      lossInStabilize(id, successor, say`${node(id)} did not notify ${node(successor)}`) ??
      say`${node(successor)} learns about ${node(id)} only when ${node(id)} next runs stabilize() and notifies it`
    )
  }

  const stranded = members.filter((id) => best.get(id) === null)
  const outside = live.find((id) => stateOf(id).successor === null)
  if (outside !== undefined) {
    const failure = explainFailedDhtJoin(run, rules, outside)
    const lostAt = findLossesCausedBy(run, findLastDhtStep(run, 'join', outside)).at(-1)
    const atGap = stranded.filter((id) => lostAt?.lost === 'receiverDown' && stateOf(id).successor === lostAt.to)
    if (lostAt && atGap.length > 0) {
      const dead = node(lostAt.to)
      const cause = say`${dead} ${describeDhtAbsence(run, lostAt.to as DhtId)}: the join request was lost there, and ${nodes(atGap)} ${atGap.length > 1 ? 'have' : 'has'} no other live successor`
      return { ...failure, outcome: `${failure.outcome} and the ring is broken`, cause, lostMessage: lostAt.id }
    }
    if (stranded.length === 0 || lostAt) return failure
  }

  if (stranded[0] !== undefined) {
    const list = successorListOf(stateOf(stranded[0]))
    const dead = list[0] as DhtId
    const entries = distinctItems(list).filter((id) => run.end.status(id) !== undefined)
    const pointing = stranded.filter((id) => stateOf(id).successor === dead)
    const afterGap = live[(live.indexOf(stranded[0]) + 1) % live.length] as DhtId
    const joiner = [...pointing, afterGap].find(
      (id) => isJoiner(id) && run.recording.steps.every(({ after }) => after?.successor !== id),
    )
    const isOnlyGap = pointing.length === stranded.length
    const hasSeveralGaps = !isOnlyGap && joiner === undefined
    const successors = distinctItems(stranded.map((id) => stateOf(id).successor as DhtId))
    const haveAllCrashed = successors.every((id) => isNodeCrashed(run.end, id))
    const cause =
      (run.end.status(dead) === 'stopped' ? blameEditedChordLine(run, 'left.successor') : undefined) ??
      (hasSeveralGaps && haveAllCrashed && run.scenario.config.successors === 1
        ? say`${nodes(stranded)} each know only one successor, and ${nodes(successors)} are down`
        : undefined) ??
      (run.scenario.config.successors === 1
        ? say`${node(dead)}, the only successor of ${nodes(pointing)}, ${describeDhtAbsence(run, dead)}`
        : say`${nodes(entries)} ${entries.length > 1 ? 'are' : 'is'} down, and the successor list of ${node(stranded[0])} (k = ${run.scenario.config.successors}) holds no other node`)
    const detail =
      joiner !== undefined ? ` and node ${joiner} cannot finish joining` : hasSeveralGaps ? ' in several places' : ''
    const unanswered = run.recording.messages.findLast(({ from, to, lost }) => lost && from === joiner && to === dead)
    const isRingClosed = joiner === stranded[0] && stranded.length === 1 && cycles.length === 1
    const outcome = isRingClosed ? `Node ${joiner} cannot finish joining` : `The ring is broken${detail}`
    return { ...createBadFinding('ringBroken', outcome, cause), lostMessage: unanswered?.id }
  }

  const skipping = live.findIndex((id, i) => best.get(id) !== live[(i + 1) % live.length])
  if (skipping >= 0) {
    const [id, skipped] = [live[skipping], live[(skipping + 1) % live.length]] as [DhtId, DhtId]
    const successor = best.get(id) as DhtId
    const edit = live.some((one) => best.get(one) === one) ? blameEditedChordLine(run, 'stabilize.if') : undefined
    const timeout = findFallback(run, skipped)
    const suspicion =
      timeout && say`${node(timeout.node as DhtId)} got no reply from ${node(skipped)} and marked it dead`
    if (cycles.length > 1) {
      const list = formatSuccessorList(successorListOf(stateOf(id)))
      const cause = say`the successor list of ${node(id)}, ${list}, lacks ${node(skipped)}, the next live node`
      return createBadFinding(
        'ringSplit',
        `The nodes have split into ${cycles.length} rings`,
        edit ?? suspicion ?? cause,
      )
    }
    const isAnnounced = stateOf(successor).predecessor === skipped
    const notYet = say`${node(id)} ${id === successor ? 'points to itself' : say`still points to ${node(successor)}`} and looks for a closer successor only in its next stabilize()`
    const cause = isAnnounced
      ? (blameEditedChordLine(run, 'stabilize.adopt') ??
        lossInStabilize(id, successor, say`${node(id)} did not learn about ${node(skipped)}`) ??
        notYet)
      : best.get(skipped) === successor
        ? explainMissingNotify(skipped, successor)
        : live[(skipping + 2) % live.length] === successor
          ? say`it points to ${node(best.get(skipped) as DhtId)} instead of ${node(successor)}. It must run stabilize() and notify ${node(successor)} before ${node(id)} can find it`
          : notYet
    const outcome =
      isJoiner(skipped) && !timeout ? `Node ${skipped} has not finished joining` : `The ring skips node ${skipped}`
    return createBadFinding('nodeSkipped', outcome, edit ?? suspicion ?? cause)
  }

  const bypassing = live.filter((id) => stateOf(id).successor !== best.get(id))
  if (bypassing[0] !== undefined) {
    const [id] = bypassing
    const dead = distinctItems(bypassing.map((one) => stateOf(one).successor as DhtId))
    const many = 'every node still has a live node in its successor list'
    return createFinding(
      'ringSurvives',
      `The successor lists keep the ring connected without ${sentenceToText(nodes(dead))}`,
      bypassing.length > 1
        ? [many]
        : say`${node(id)} can fall back on ${best.get(id) === id ? 'itself' : node(best.get(id) as DhtId)}, the next live entry of its successor list`,
    )
  }

  const unaware = live.findIndex((id, i) => live.length > 1 && stateOf(id).predecessor !== live.at(i - 1))
  if (unaware < 0) return undefined
  const [before, id] = [live.at(unaware - 1), live[unaware]] as [DhtId, DhtId]
  const outcome = `The ring is closed, but node ${id} lacks its correct predecessor`
  return createBadFinding('predecessorWrong', outcome, explainMissingNotify(before, id))
}

/** Returns the last step in which a node replaced its successor `dead` after a timeout. */
const findFallback = ({ recording }: FinishedChordRun, dead: DhtId): Step<ChordState> | undefined =>
  recording.steps.findLast(
    ({ kind, before, after }) => kind === 'timer' && before?.successor === dead && after?.successor !== dead,
  )

/** Returns the latest join. A live node that the user has added matters more than one that the lesson adds later. */
export const findFeaturedJoin = (run: FinishedChordRun): Step | undefined =>
  run.changes.findLast(({ action, step }) => action.do === 'join' && isNodeUp(run.end, step.node as DhtId))?.step ??
  listMembershipChanges(run).findLast((step) => verbOfDhtStep(step) === 'join')

/** Explains how a ring with correct pointers has dealt with the latest change of membership. */
export function explainCorrectChordRing(run: FinishedChordRun, { live, states }: ChordRingAnalysis): RunFinding {
  const last = listMembershipChanges(run).at(-1)
  const change = last && verbOfDhtStep(last) === 'join' ? findFeaturedJoin(run) : last
  if (change === undefined) {
    const cause = run.scenario.config.state
      ? 'each node points to its neighbors'
      : 'no node has joined, left or crashed'
    return createFinding('ringCorrect', 'All successors and predecessors are correct', [cause])
  }
  const id = change.node as DhtId
  const state = states.get(id)
  if (live.length === 1) {
    const crashed = (run.end.addresses as DhtId[]).filter((other) => isNodeCrashed(run.end, other))
    const reason = crashed.length > 0 ? say` after the crash of ${nodes(crashed)}` : ''
    return createFinding(
      'ringCorrect',
      `Node ${live[0]} forms a ring of its own`,
      say`it is the only live node${reason}`,
    )
  }
  if (state !== undefined && last?.kind === 'recover')
    return createFinding(
      'ringRecovered',
      'The ring is closed again',
      say`${node(id)} recovered with its pointers and keys, and its neighbors point to it`,
    )
  if (state !== undefined) {
    const { predecessor, successor } = state
    const [place, pronoun] =
      predecessor === successor
        ? [`node ${successor}`, 'that node']
        : [`between nodes ${predecessor} and ${successor}`, 'both']
    return createFinding('nodeJoined', `Node ${id} has joined ${place}`, say`stabilization made ${pronoun} point to it`)
  }
  const fallback = findFallback(run, id)
  if (fallback !== undefined) {
    const next = fallback.after?.successor as DhtId
    const final = states.get(fallback.node as DhtId)?.successor
    const replacement =
      states.has(next) || final == null
        ? say`${node(next)}, the next entry of its successor list`
        : say`its successor list, and now points to ${node(final)}`
    const cause = say`${node(fallback.node as DhtId)} got no reply from ${node(id)} and fell back on ${replacement}`
    const outdated = live.filter((other) => successorListOf(states.get(other) as ChordState).includes(id)).length
    const latest = run.changes.at(-1)
    const hadOutdatedList = ({ step }: UserChange<ChordState>) =>
      step.before && successorListOf(step.before).includes(id)
    const isAfterRepair = latest?.action.do === 'stabilize' && stepOfFirstChange(run) > fallback.index
    if (outdated === 0 && isAfterRepair && run.changes.some(hadOutdatedList))
      return createFinding(
        'listsRepaired',
        `No successor list includes the crashed node ${id} anymore`,
        say`stabilize() rebuilds a node’s list from the list of its successor`,
      )
    const rest =
      outdated > 0 ? `, but ${formatCount(outdated, 'list still includes', 'lists still include')} node ${id}` : ''
    return createFinding('ringRepaired', 'The ring is repaired', say`${cause}${rest}`)
  }
  const isJoiner = findLastDhtStep(run, 'join', id) !== undefined
  return verbOfDhtStep(change) === 'leave'
    ? createFinding(
        'nodeLeft',
        `The ring stays closed without node ${id}`,
        say`that node introduced its neighbors to each other before it left`,
      )
    : createFinding(
        'ringCorrect',
        `The ring is closed without node ${id}`,
        isJoiner && run.recording.steps.every(({ after }) => after?.successor !== id && after?.predecessor !== id)
          ? say`that node crashed during its join, before any node pointed to it`
          : say`no node has it as its successor or predecessor`,
      )
}
