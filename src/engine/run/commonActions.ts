import type { KernelInstruction } from '../kernel/instruction.ts'
import type { Address } from '../kernel/role.ts'
import { millisecondsToMicroseconds, secondsToMicroseconds } from '../kernel/time.ts'
import type { CommonAction, ScenarioAction } from '../scenario/scenario.ts'

type CommonVerb = CommonAction['do']

const COMMON_VERBS: Readonly<Record<CommonVerb, true>> = {
  crash: true,
  recover: true,
  fire: true,
  partition: true,
  heal: true,
  steady: true,
  advance: true,
  deliver: true,
  drop: true,
  duplicate: true,
  delay: true,
}

export const isCommonAction = (action: ScenarioAction): action is CommonAction => Object.hasOwn(COMMON_VERBS, action.do)

/** Whether the action is one of the given common actions. No lab uses a common verb for an action of its own. */
export function isAction<Verb extends CommonVerb>(
  action: ScenarioAction | undefined,
  ...verbs: readonly Verb[]
): action is Extract<CommonAction, { do: Verb }> {
  return verbs.some((verb) => verb === action?.do)
}

/** Whether the action applies to one message in flight. */
export function isMessageAction(
  action: ScenarioAction | undefined,
): action is Extract<CommonAction, { message: number }> {
  return isAction(action, 'deliver', 'drop', 'duplicate', 'delay')
}

/** Returns the name of the message that the action applies to, if the action has stored that name. */
export const messageNameOfAction = (action: ScenarioAction): string | undefined =>
  isMessageAction(action) ? action.message_name : undefined

/** Returns the action's target, or the nodes of its partition. */
export function nodesNamedByAction(action: ScenarioAction): readonly Address[] {
  if (isAction(action, 'partition')) return action.groups.flat()
  return action.node === undefined ? [] : [action.node]
}

export function commonActionToInstruction(action: CommonAction): KernelInstruction<never> {
  switch (action.do) {
    case 'crash':
    case 'recover':
      return { do: action.do, node: action.node }
    case 'fire':
      return { do: 'fire', node: action.node, timer: action.timer }
    case 'partition':
      return { do: 'partition', groups: action.groups }
    case 'heal':
    case 'steady':
      return { do: action.do }
    case 'advance':
      return { do: 'advance', duration_us: secondsToMicroseconds(action.seconds) }
    case 'deliver':
    case 'drop':
    case 'duplicate':
      return { do: action.do, message: action.message }
    case 'delay':
      return { do: 'delay', message: action.message, by_us: millisecondsToMicroseconds(action.ms) }
  }
}
