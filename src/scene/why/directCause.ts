import type { Causes } from '../../engine/causes/causes.ts'
import type { Sentence } from '../../engine/kernel/role.ts'
import { type Names, narrate } from '../../engine/record/narrate.ts'
import type { Step } from '../../engine/record/step.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'

/** The short answer to "Why this step?": the earlier event that sent its message or set its timer. */
export function directCause(
  step: Step<unknown> | undefined,
  causes: Causes,
  names: Names,
  { actions }: Pick<Scenario, 'actions'>,
): Sentence {
  if (step === undefined)
    return ['This is the state before the run starts. Step forward to see the first event and its cause.']
  const cause = causes.obstacle(step) ?? causes.trigger(step) ?? causes.sendingCommand(step)
  if (cause !== undefined)
    return [
      step.kind === 'timer' ? 'A timer fired. It was set earlier: ' : 'Earlier: ',
      ...narrate(cause, names),
    ]
  if (step.kind === 'timer') return ['A timer fired. Timers let a node act without waiting for a message.']
  if (step.kind === 'message' || step.kind === 'lost')
    return ['The sender sends this message in the background, without a request from another node.']
  const isManual = step.action !== undefined && actions[step.action]?.at_step !== undefined
  return [
    `No message caused this step. It is an action ${isManual ? 'that was added to the run' : 'of the scenario'}.`,
  ]
}
