import type { RecordedMilestone } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import { mesosProtocol } from '../../../protocols/mesos/protocol.ts'
import { formatResourceShare, RESOURCE_LABELS } from '../../../protocols/mesos/resources.ts'
import { changedValueInSentence, say } from '../../sentence.ts'
import { narrateStep, narrateStepWithoutSends } from '../../stepSentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { createStartStep } from '../../story/storyParts.ts'
import type { FinishedMesosRun } from './tasks.ts'

const MAX_KEY_STEPS = 6

/** The milestones that can become key steps, most important first, with a label and the reason that the step omits. */
const STORY_MILESTONES: readonly (readonly [kind: string, label: string, reason?: string])[] = [
  ['markDead', 'Marked dead'],
  ['loseTask', 'Task lost'],
  ['becomeLeader', 'New leader'],
  ['disconnect', 'Disconnected'],
  ['remove', 'Removed'],
  ['awaitUser', 'Your turn'],
  ['conflict', 'Conflict'],
  ['accept', 'Launch', ', because in Mesos the framework chooses the agents for its tasks'],
  ['decline', 'Decline', ', so it declines the offer'],
  ['finishTask', 'Task ends', ', so these resources can be offered again'],
]

export function chooseMesosKeySteps({ recording, changes }: FinishedMesosRun): StoryStep[] {
  const { milestones } = recording
  const from = changes[0]?.step.index ?? 0
  const findAfter = (kind: string, after: number) =>
    milestones.find((found) => found.kind === kind && found.step >= after)
  const describe = (milestone: RecordedMilestone | undefined, label: string, reason?: string): StoryStep[] => {
    const step = milestone && (recording.step(milestone.step) as Step)
    if (step === undefined) return []
    const isShort = reason !== undefined || milestone?.kind === 'markDead' || milestone?.kind === 'becomeLeader'
    const says = isShort ? narrateStepWithoutSends(step, mesosProtocol) : undefined
    return [
      { step: step.index, label, headline: says ? say`${says}${reason ?? ''}.` : narrateStep(step, mesosProtocol) },
    ]
  }
  const first = milestones[0]
  const rival = milestones.find(({ kind, args, step }) => kind === 'offer' && args[0] !== first?.args[0] && step > from)
  const loss = findAfter('loseTask', from)
  const chosen = [
    ...describe(first, first?.kind === 'offer' ? 'First offer' : 'Start'),
    ...describe(
      loss && findAfter('accept', loss.step),
      'Retry',
      ', because Mesos leaves it to the framework to run a lost task again',
    ),
    ...STORY_MILESTONES.flatMap(([kind, label, reason]) => describe(findAfter(kind, from), label, reason)),
  ]
  // The shares are most telling just before the first task ends and frees its resources.
  const peak = recording.stopBefore(findAfter('finishTask', from)?.step ?? recording.length)
  const shares = loss ? undefined : describeShares({ recording }, peak)
  chosen.splice(
    2,
    0,
    ...(loss ? [] : describe(rival, 'Next offer')),
    ...(shares ? [{ step: peak, label: 'Shares', headline: shares }] : []),
  )
  return [
    ...chosen.slice(0, MAX_KEY_STEPS),
    ...(first
      ? []
      : [createStartStep(say`Agents and frameworks must register with the master before it can offer resources.`)]),
  ]
}

function describeShares({ recording }: Pick<FinishedMesosRun, 'recording'>, step: number): Sentence | undefined {
  const shares = rankFrameworks(leadingMasterState(recording.frame(step))).filter(({ dominant }) => dominant > 0)
  const list = shares.map(
    ({ framework, dominant, resource }) =>
      `${framework} ${formatResourceShare(dominant)} (${RESOURCE_LABELS[resource]})`,
  )
  if (list.length < 2) return undefined
  return say`A framework’s ${changedValueInSentence('dominant share')} is its largest share of any resource: ${formatTruncatedNameList(list.sort())}.`
}
