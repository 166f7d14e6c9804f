// Phrases about faults and their cost, for the labs that run a job to its end.
import type { Address } from '../../engine/kernel/role.ts'
import type { MessageRecord, Step } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { nodeInSentence, say } from '../sentence.ts'
import type { FinishedRun, SuggestedChange } from './labStory.ts'

const FAULT_KINDS = ['crash', 'partition', 'drop', 'delay', 'duplicate']

export const formatJobSeconds = (time_us: number): string =>
  time_us < 1e5 ? `${Math.round(time_us / 1e3)} ms` : `${Number((time_us / 1e6).toFixed(1))} s`

/** Returns the last step that reaches a milestone of one of these kinds. */
export function findLastStepWithMilestone({ recording }: FinishedRun, ...kinds: string[]): Step | undefined {
  return recording.step(recording.milestones.findLast(({ kind }) => kinds.includes(kind))?.step ?? 0)
}

export const findJobEnd = (run: FinishedRun): Step | undefined =>
  findLastStepWithMilestone(run, 'jobDone', 'chainedJobDone')

/** Returns the user's faults, or the scenario's faults if the run has no original. */
export const findFaultsOfJob = (run: FinishedRun): Step[] =>
  (run.original ? run.changes.map(({ step }) => step) : run.recording.steps).filter(({ kind }) =>
    FAULT_KINDS.includes(kind),
  )

/**
 * Returns how much later the job ends than in the original run. Returns undefined if the user's action has discarded an
 * action of the original, because the difference would then have two causes.
 */
export function measureJobDelay(run: FinishedRun): number | undefined {
  const countActions = ({ recording }: FinishedRun) =>
    new Set(recording.steps.flatMap(({ action, kind }) => (kind === 'advance' ? [] : (action ?? [])))).size
  const { original } = run
  const [end, originalEnd] = [findJobEnd(run), original && findJobEnd(original)]
  if (!original || !end || !originalEnd || countActions(run) - run.changes.length < countActions(original))
    return undefined
  return end.time_us - originalEnd.time_us
}

/** Returns a phrase such as "5 s later", or "after 12 s" if there is nothing to compare with. */
export function formatJobDelay(run: FinishedRun): string {
  const delay_us = measureJobDelay(run)
  if (delay_us === undefined) return `after ${formatJobSeconds(findJobEnd(run)?.time_us ?? 0)}`
  if (Math.abs(delay_us) < 1e3) return 'in the same time'
  return `${formatJobSeconds(Math.abs(delay_us))} ${delay_us > 0 ? 'later' : 'sooner'}`
}

/** Returns a clause that says why a node had stopped answering by a step, such as "w2 crashed". */
export function explainSilenceOfNode({ recording }: FinishedRun, node: Address, step = recording.length): Sentence {
  const lost = recording.messages.findLast(
    ({ from, to, lost, endStep }) => lost && lost !== 'receiverDown' && endStep <= step && [from, to].includes(node),
  )
  const hasCrashed = recording.steps.some((at) => at.kind === 'crash' && at.node === node && at.index <= step)
  const name = formatJobNode(node)
  if (recording.statusAt(node, step) === 'crashed' || (hasCrashed && lost?.lost !== 'partition'))
    return say`${name} crashed`
  if (lost === undefined) return say`${name} answered too late`
  const other = formatJobNode(lost.to === node ? lost.from : lost.to)
  return lost.lost === 'partition'
    ? say`a network partition separated ${name} from ${other}`
    : say`the network lost messages between ${name} and ${other}`
}

/** Returns a node's chip, with an article if its name is a role such as "master". */
export const formatJobNode = (node: Address): Sentence =>
  say`${/^(client|master|namenode|driver)$/.test(String(node)) ? 'the ' : ''}${nodeInSentence(node)}`

/**
 * Says what a dropped, delayed or duplicated message cost a job that did not have to repeat a task.
 *
 * @param recoveries how the lab makes up for a lost message, by the kind of message.
 */
export function explainMessageFaultOfJob(
  run: FinishedRun,
  fault: Step,
  recoveries: Readonly<Record<string, string>>,
): Sentence {
  const { from, to, message } = run.recording.message(fault.messageId as number) as MessageRecord
  const subject = say`message from ${formatJobNode(from)} to ${formatJobNode(to)}`
  const delay_us = measureJobDelay(run)
  if (fault.kind === 'duplicate')
    return say`The duplicated ${subject} did no harm, because handling it twice changes no result.`
  if (fault.kind === 'delay')
    return delay_us === undefined || delay_us > 0
      ? say`The delayed ${subject} could only cost time, because the result does not depend on when a message arrives.`
      : say`The delayed ${subject} cost no time, because the end of the job did not have to wait for it.`
  const recovery =
    recoveries[(message as { kind: string }).kind] ?? 'a request that gets no reply is repeated after a timeout'
  return say`The lost ${subject} did not affect the result, because ${recovery}.`
}

/** Of several faults, returns the one that explains a delay best: a fault that lost messages, or else the latest. */
export function chooseMainFaultOfJob(run: FinishedRun): Step | undefined {
  const faults = findFaultsOfJob(run)
  const end = findJobEnd(run)?.index ?? 0
  const early = faults.filter(({ index }) => index < end)
  return early.findLast(({ kind }) => kind !== 'delay' && kind !== 'duplicate') ?? early.at(-1) ?? faults.at(-1)
}

export function suggestRemedyForJob([stuck]: readonly BlockedWorkExplanation[]): SuggestedChange<never> | undefined {
  return stuck?.remedy && { question: 'Can the job still finish, and which work must it repeat?', ...stuck.remedy }
}
