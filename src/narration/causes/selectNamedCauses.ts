import { withoutItems } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import type { Cause, FinishedRun, RunChange, StoryValue } from '../story/labStory.ts'
import { isFault, isRecovery, isSlowdown } from './faultActions.ts'
import { doesChangeHitMessage } from './faultTargets.ts'
import { preferWhere } from './findCauses.ts'

/**
 * Returns the causes that a sentence names. It omits those that only keep a request or a job running until a fault
 * strikes: a slowdown, a setting or a lesson's fault without which it ends first, and everything before the crash of the
 * requesting node.
 */
export function selectNamedCauses(run: FinishedRun, value: StoryValue, causes: readonly Cause[]): Cause[] {
  const { recording, scenario } = run
  const faults = causes.filter(({ change }) => isFault(change) || isRecovery(change))
  const { client, from } = fieldsOf(scenario.actions[value.request ?? -1])
  const requester =
    recording.steps.find(({ action }) => action !== undefined && action === value.request)?.node ?? client ?? from
  const crashesRequester = ({ change: { step }, repeated }: Cause) =>
    step?.kind === 'crash' &&
    step.node === requester &&
    faults.every((other) => other.change.step === step || other.repeated !== repeated)
  const isHitRequest = value.isBad ? value.about === 'request' : value.reading.type === 'time'
  const mayOnlyProlong = ({ change }: Cause) =>
    isSlowdown(change) || (isHitRequest && !(isFault(change) && change.isByUser))
  const onlyProlongs = (cause: Cause) =>
    mayOnlyProlong(cause) && faults.some(({ change }) => comesTooLate(change, cause))
  // A read changes no data, so it can only have shifted other events in time.
  const isRead = ({ change }: Cause) => ['get', 'read', 'lookup'].includes(change.action?.do ?? '')
  const named = preferWhere(
    preferWhere([...causes], crashesRequester),
    (cause) => !onlyProlongs(cause) && !isRead(cause),
  )
  // Beside a fault, a recovery would read as a second cause of the damage.
  const isNeeded = ({ change, without }: Cause) => !isRecovery(change) || without?.isBad === true
  return [...Map.groupBy(preferWhere(named, isNeeded), ({ repeated }) => repeated).values()].flatMap((group) =>
    selectActingFaults(run, value, group),
  )
}

/**
 * Of several faults that would each make a request fail, only those have acted that stopped a message in this run. Of
 * several partitions, the last has replaced the others.
 */
function selectActingFaults(run: FinishedRun, { settledStep, isBad }: StoryValue, group: Cause[]): Cause[] {
  if (group.length === 1 || !isBad) return group
  const hasActed = ({ change }: Cause) =>
    settledStep === undefined ||
    !['crash', 'partition'].includes(change.action?.do ?? '') ||
    run.recording.messages.some((record) => record.endStep <= settledStep && doesChangeHitMessage(run, change, record))
  const acting = preferWhere(group, hasActed)
  const partitions = acting.filter(({ change }) => change.action?.do === 'partition')
  return withoutItems(acting, partitions.slice(0, -1))
}

/** Whether a fault follows the value's event in a repetition, or follows the step at which that run would have ended. */
function comesTooLate({ action, actionIndex }: RunChange, { repeated, without }: Cause): boolean {
  const isSame = (index: number | undefined) => index !== undefined && repeated.idOfAction(index) === actionIndex
  const step = repeated.recording.steps.find((one) => isSame(one.action))
  // A repetition schedules a fault by its time alone if the run would otherwise end before that fault.
  const isAfterEnd =
    action?.at_step !== undefined &&
    repeated.scenario.actions.some(({ at_step }, i) => isSame(i) && at_step === undefined)
  return isAfterEnd || (step?.index ?? 0) > (without?.settledStep ?? Infinity)
}
