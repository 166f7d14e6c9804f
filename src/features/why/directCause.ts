import type { Address } from '../../engine/kernel/role.ts'
import type { Step } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { say } from '../../narration/sentence.ts'
import { findReasonForStep } from '../../narration/stepReasons.ts'
import { narrateStep, nodeNounPhrase } from '../../narration/stepSentence.ts'
import type { CausalAnalysisContext } from './causalChain.ts'

type DirectCauseContext = Pick<CausalAnalysisContext, 'causes' | 'recording' | 'names'> & {
  readonly scenario: Scenario
}

/** Returns the short answer to "Why this step?": the protocol's reason, or the event that led to the step. */
export function describeDirectCause(step: Step | undefined, run: DirectCauseContext): Sentence {
  if (step === undefined) return ['The run has not started yet. Step forward to see the first event and its cause.']
  const cause = findDirectCause(step, run)
  const earlier = cause && say`Earlier: ${narrateStep(cause, run.names)}`
  const reason = findReasonForStep(step, run.scenario.lab) ?? (step.kind === 'timer' ? describeTimer(step) : undefined)
  if (reason !== undefined) return earlier ? say`${reason} ${earlier}` : reason
  if (earlier !== undefined) return earlier
  if (step.kind === 'message' || step.kind === 'lost') return ['No earlier event in this run affects this step.']
  const isManual = step.action !== undefined && run.scenario.actions[step.action]?.at_step !== undefined
  return [
    `${isManual ? 'You chose this action' : 'This action is part of the scenario'}. No node or message caused it.`,
  ]
}

/** Nothing is known about the purpose of a timer in a protocol that the user wrote, except its name. */
function describeTimer({ input, node }: Step): Sentence {
  const name = (input as { readonly kind?: unknown } | null | undefined)?.kind
  const timer = typeof name === 'string' ? `its “${name}” timer` : 'its timer'
  return say`${nodeNounPhrase(node as Address, true)} has waited until ${timer} expired.`
}

/**
 * Returns the step that sent this step's message, caused the message's loss, or set this step's timer. If there is
 * none, returns the latest earlier step whose state change affected this step.
 */
function findDirectCause(step: Step, { causes, recording }: DirectCauseContext): Step | undefined {
  const cause = causes.obstacle(step) ?? causes.trigger(step) ?? causes.sendingCommand(step)
  if (cause !== undefined || step.kind !== 'message') return cause
  // The message was sent in a step that playback skips, such as a heartbeat. That step is a useful answer only if it
  // has narration and is not just a reply to another message.
  const sender = recording.step(step.causedBy ?? 0)
  const isNarrated = sender?.kind !== 'message' && sender?.notes.some(({ says, sends }) => says ?? sends)
  return isNarrated ? sender : causes.writers(step)[0]?.step
}
