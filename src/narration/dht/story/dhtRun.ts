import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { doesChangeHitMessage } from '../../causes/faultTargets.ts'
import { say } from '../../sentence.ts'
import type { Cause, FinishedRun, RunEvent, StoryValue, SuggestedChange } from '../../story/labStory.ts'
import { eventAt } from '../../story/storyParts.ts'
import { dhtNodeInSentence as node } from '../sentences.ts'

/** The part of a node's state that all DHTs share. */
export interface DhtNodeWithKeys {
  readonly keys: Readonly<Record<DhtId, unknown>>
}

export type FinishedDhtRun = FinishedRun<DhtNodeWithKeys>
export type DhtCauses = readonly Cause<FinishedDhtRun>[]
export type DhtValue = StoryValue<FinishedDhtRun>

/** A redundancy that fails when as many nodes crash as its setting says. */
export interface DhtGuarantee {
  /** The field of the configuration. */
  readonly setting: string
  /** False if the run has nothing that the setting protects, or too few nodes for the setting. */
  readonly applies: boolean
  /** Such as "break the ring", and the kind of node failures that it takes, such as "adjacent". */
  readonly failure: string
  readonly kindOfCrashes: string
  /** Returns crashes that cause the failure at the end of the run, or undefined if it has already happened. */
  provoke(): SuggestedChange<never> | undefined
}

/** The parts of an explanation that differ between the DHTs. */
export interface DhtStoryRules {
  formatMessage(message: unknown): string
  /** Returns the live node that is responsible for a key. */
  findOwner(frame: Frame, key: DhtId): DhtId | undefined
  /** Says why the protocol does not retry a lost request. Undefined if it does retry. */
  readonly withoutRetry: string | undefined
  readonly guarantees: readonly DhtGuarantee[]
  /** The ID of the value that tells whether all routing state is correct. */
  readonly routingStateMeasure: string
}

/** Returns the verb of a step in which a node ran a command, or the kind of any other step. */
export const verbOfDhtStep = ({ kind, input, after }: Step): string =>
  kind === 'command' && after !== undefined ? (input as { do: string }).do : kind

export const findLastDhtStep = ({ recording }: FinishedDhtRun, verb: string, id: DhtId): Step | undefined =>
  recording.steps.findLast((step) => step.node === id && verbOfDhtStep(step) === verb)

/** Returns the steps in which a node joined, left, crashed or recovered. */
export const listMembershipChanges = ({ recording }: FinishedDhtRun): Step[] =>
  recording.steps.filter((step) => ['create', 'join', 'leave', 'crash', 'recover'].includes(verbOfDhtStep(step)))

/** Returns the step of each node's latest command with one of these verbs, the newest first. */
export function listLatestDhtCommands({ recording }: FinishedDhtRun, ...verbs: string[]): Step[] {
  const commands = recording.steps.filter((step) => verbs.includes(verbOfDhtStep(step)))
  return [...new Map(commands.map((step) => [step.node, step])).values()].sort((a, b) => b.index - a.index)
}

/** Returns the steps that `start` caused, directly or through other messages and timers, including `start`. */
export function findDhtStepsCausedBy({ recording }: FinishedDhtRun, start: Step | undefined): Step[] {
  const caused = new Map<number | null, Step>(start && [[start.index, start]])
  for (const step of recording.steps) if (caused.has(step.causedBy)) caused.set(step.index, step)
  return [...caused.values()]
}

/** Returns the chain of messages and timers that has led to a step, in order and including that step. */
export function findDhtStepsLeadingTo({ recording }: FinishedDhtRun, end: number): Step[] {
  const chain: Step[] = []
  for (let step = recording.step(end); step; step = recording.step(step.causedBy ?? 0)) chain.push(step)
  return chain.reverse()
}

const findMessagesCausedBy = (run: FinishedDhtRun, start: Step | undefined): MessageRecord[] =>
  findDhtStepsCausedBy(run, start).flatMap(({ sent }) => sent.flatMap((id) => run.recording.message(id) ?? []))

export const findLossesCausedBy = (run: FinishedDhtRun, start: Step | undefined): MessageRecord[] =>
  findMessagesCausedBy(run, start).filter(({ lost }) => lost !== undefined)

/** Returns the last lost message through which a cause has acted. Without causes, any lost message will do. */
export function chooseDhtLoss(
  run: FinishedDhtRun,
  rules: DhtStoryRules,
  losses: readonly MessageRecord[],
  causes: DhtCauses,
): MessageRecord | undefined {
  const hit = losses.filter((loss) => causes.some(({ change }) => doesChangeHitMessage(run, change, loss)))
  return (hit.length > 0 ? hit : losses).findLast(({ message }) => rules.formatMessage(message) !== 'ack')
}

/** Says which message did not arrive. The fault that lost it is for `concludeRun` to name. */
export function describeMissedDhtMessage(
  run: FinishedDhtRun,
  rules: DhtStoryRules,
  loss: MessageRecord | undefined,
  causes: DhtCauses,
  sequel = '',
): RunEvent[] {
  if (loss === undefined) return []
  const { id, from, to, message, sentStep, endStep } = loss
  const label = rules.formatMessage(message)
  const [fault, second] = causes.flatMap(({ change }) => change.step ?? [])
  const isNamed = fault?.messageId === id && second === undefined
  const isRepeated = findMessagesCausedBy(run, run.recording.step(sentStep)).some(
    (other) => other.id > id && other.from === from && other.to === to && rules.formatMessage(other.message) === label,
  )
  const missed =
    isNamed && !isRepeated
      ? say`${node(from)} sent that message only once`
      : say`“${label}” from ${node(from)} did not reach ${node(to)}`
  return eventAt(endStep, say`${missed}${sequel && `, and ${sequel}`}`)
}

/** After a recovery or a healing, the figure must not draw an old loss, which would make that repair look useless. */
export function findDhtLossToDraw({ recording }: FinishedDhtRun, loss: MessageRecord | undefined): number | undefined {
  const isRepaired = recording.steps.slice(loss?.endStep).some(({ kind }) => kind === 'recover' || kind === 'heal')
  return isRepaired ? undefined : loss?.id
}
