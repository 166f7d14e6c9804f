import type { Step } from '../../engine/record/step.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { say } from '../../narration/sentence.ts'
import { narrateStep, nodeNounPhrase } from '../../narration/stepSentence.ts'
import type { CausalAnalysisContext } from './causalChain.ts'

type DirectCauseContext = Pick<CausalAnalysisContext, 'causes' | 'recording' | 'names'> & {
  readonly actions: Scenario['actions']
}

/** Returns the short answer to "Why this step?": the earlier event that led to the step most directly. */
export function describeDirectCause(step: Step | undefined, run: DirectCauseContext): Sentence {
  if (step === undefined) return ['The run has not started yet. Step forward to see the first event and its cause.']
  const cause = findDirectCause(step, run)
  const work = step.kind === 'timer' ? WORK_DESCRIPTIONS.get(timerKindOf(step)) : undefined
  if (work !== undefined) return cause === undefined ? [work] : [`${work} Earlier: `, ...narrateStep(cause, run.names)]
  if (cause !== undefined) {
    const hasSetTimer = step.kind === 'timer' && cause.index === step.causedBy
    return [hasSetTimer ? 'A timer fired. It was set earlier: ' : 'Earlier: ', ...narrateStep(cause, run.names)]
  }
  if (step.kind === 'timer') return [...timerFired(step), ' Timers let a node act without waiting for a message.']
  if (step.kind === 'message' || step.kind === 'lost') return ['No earlier event in this run affects this step.']
  const isManual = step.action !== undefined && run.actions[step.action]?.at_step !== undefined
  return [
    isManual
      ? 'This step is a user action. No earlier message caused it.'
      : 'The scenario’s script starts this step. No earlier message caused it.',
  ]
}

const timerKindOf = ({ input }: Step): unknown => (input as { readonly kind?: unknown } | null | undefined)?.kind

/**
 * Some timers only simulate how long some work takes, and do not exist in the real system. For each `kind` of such a
 * timer, this is the sentence to show instead of "A timer fired".
 */
const WORK_DESCRIPTIONS: ReadonlyMap<unknown, string> = new Map([
  ['runProgram', 'The driver continues with the program.'],
  ['taskComputed', 'The task had all its input, and has now finished computing.'],
])

/**
 * The display names of recurring timers, by their `kind`. "Why this step?" only names such a timer, because its cause
 * is usually just its own previous firing.
 */
const TIMER_NAMES: ReadonlyMap<unknown, string> = new Map([
  ['allocate', 'allocation'],
  ['allocateNow', 'allocation'],
  ['watch', 'failure detection'],
  ['report', 'report'],
  ['heartbeat', 'heartbeat'],
  ['beat', 'heartbeat'],
])

function timerFired(step: Step): Sentence {
  const { node } = step
  const name = TIMER_NAMES.get(timerKindOf(step))
  const timer = name === undefined ? 'A timer' : `The ${name} timer`
  return node === null ? [`${timer} fired.`] : say`${timer} fired at ${nodeNounPhrase(node)}.`
}

/**
 * Returns the step that sent this step's message, caused the message's loss, or set this step's timer. If there is
 * none, returns the latest earlier step whose state change affected this step.
 */
export function findDirectCause(step: Step, { causes, recording }: DirectCauseContext): Step | undefined {
  const cause = causes.obstacle(step) ?? causes.trigger(step) ?? causes.sendingCommand(step)
  if (cause !== undefined || step.kind !== 'message') return cause
  // The message was sent in a step that playback skips, such as a heartbeat. That step is a useful answer only if it
  // has narration and is not just a reply to another message.
  const sender = recording.step(step.causedBy ?? 0)
  const isNarrated = sender?.kind !== 'message' && sender?.notes.some(({ says, sends }) => says ?? sends)
  return isNarrated ? sender : causes.writers(step)[0]?.step
}
