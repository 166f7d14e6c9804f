import type { Property } from '../../../engine/checker/property.ts'
import type { Fact } from '../../../engine/kernel/fact.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import { findByName } from '../../../engine/text/collections.ts'
import type { ProtocolRunEvent, ProtocolRunSummary } from '../../../libraryProtocolTypes.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { isCustomTimerIdle } from '../../../protocols/custom/finalState.ts'
import { formatCustomMessageLabel } from '../../../protocols/custom/messages.ts'
import { loadProtocolModule } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type {
  CustomAction,
  CustomCommand,
  CustomConfig,
  CustomMessage,
  CustomNodeState,
  CustomTimer,
} from '../../../protocols/custom/state.ts'
import type { FinishedRun, StoryValue } from '../../story/labStory.ts'

export type FinishedCustomRun = FinishedRun<CustomNodeState, CustomConfig, Fact, CustomAction>
export type CustomValue = StoryValue<FinishedCustomRun>

/** The argument `run` of a user's `conclusion`. The sandbox adds the method. */
export type CustomRunHistory = Omit<ProtocolRunSummary, 'formatNodes'>

const FAULT_KINDS = ['crash', 'partition', 'delay', 'duplicate']

export const readCustomRunHistory = cacheByIdentity(
  ({ scenario, recording, end }: FinishedCustomRun): CustomRunHistory => {
    const { nodes, invariants } = loadProtocolModule(scenario.config.source)
    const lost = recording.messages.filter((record) => record.lost).map(toLossEvent)
    const events = [...recording.steps.flatMap((step) => toEvent(step, end)), ...lost].sort((a, b) => a.step - b.step)
    const verdicts = [recording.initialVerdicts, ...recording.verdictChanges.map((step) => step.verdicts)]
    return {
      nodes,
      crashed: nodes.filter((node) => end.status(node) === 'crashed'),
      violated: invariants
        .filter(({ isEndCondition }, i) => !isEndCondition && verdicts.some((all) => !all[i]?.holds))
        .map(({ name }) => name),
      isIdle: end.inFlight.length + end.timers.length === 0,
      events,
      lost: events.filter(({ kind }) => kind === 'lost'),
      faults: events.filter(({ kind, reason }) => FAULT_KINDS.includes(kind) || /dropped|network/.test(reason ?? '')),
    }
  },
)

/** Returns the invariant that became false first, and its step. There is no step if it is false from the start. */
export function findFirstViolation({ scenario, recording }: FinishedCustomRun, wanted?: string) {
  const { invariants } = loadProtocolModule(scenario.config.source)
  for (const step of [undefined, ...recording.verdictChanges]) {
    const verdicts = step?.verdicts ?? recording.initialVerdicts
    const index = invariants.findIndex(
      ({ name, isEndCondition }, i) => !isEndCondition && name === (wanted ?? name) && !verdicts[i]?.holds,
    )
    if (index >= 0) return { step, index, name: invariants[index]?.name }
  }
  return undefined
}

/** Returns an end condition that is false although the run has nothing left to do. Prefers the one named `wanted`. */
export function findUnmetEndCondition(recording: Recording, properties: readonly Property[], wanted?: string) {
  const end = recording.frame(recording.length) as Frame<CustomNodeState>
  const unmet = properties.filter(({ isEndCondition }, i) => isEndCondition && !end.verdicts[i]?.holds)
  const property = findByName(unmet, wanted) ?? unmet[0]
  if (property === undefined || !recording.complete || end.inFlight.length > 0) return undefined
  const isFinal = end.timers.every(({ node, timer }) => isCustomTimerIdle(end, node, timer))
  return isFinal ? { property, index: properties.indexOf(property), step: recording.length } : undefined
}

function toMessageFields({ from, to, message }: MessageRecord) {
  const text = `the message “${formatCustomMessageLabel(message as CustomMessage)}” from [${from}] to [${to}]`
  return { from: String(from), node: String(to), message: (message as CustomMessage).body, text }
}

function toLossEvent(record: MessageRecord): ProtocolRunEvent {
  const { endStep: step, lost: reason, to } = record
  const { text, ...fields } = toMessageFields(record)
  const loss =
    reason === 'partition'
      ? `the partition blocked ${text}`
      : reason === 'receiverDown'
        ? `[${to}] was down when ${text.replace(/ to \S+$/, '')} arrived`
        : `${text} was lost`
  return { ...fields, step, kind: 'lost', reason, text: loss }
}

/** Omits losses, because a message that is lost when it is sent has no step of its own. */
function toEvent(
  { index: step, kind, node, input, messageId, after: state }: Step<CustomNodeState>,
  end: Frame,
): ProtocolRunEvent[] {
  const record = messageId === null ? undefined : end.recording.message(messageId)
  const fields = { step, state, ...(node !== null && { node: String(node) }), ...(record && toMessageFields(record)) }
  const event = (kind: ProtocolRunEvent['kind'], text: string, name?: string) => [{ ...fields, kind, text, name }]
  switch (kind) {
    case 'message':
    case 'deliver':
      return event('message', `${fields.text} arrived`)
    case 'delay':
    case 'duplicate':
      return event(kind, `${fields.text} was ${kind === 'delay' ? 'delayed' : 'duplicated'}`)
    case 'crash':
    case 'recover':
      return event(kind, `[${node}] ${kind}ed`)
    case 'partition':
    case 'heal':
      return event(kind, kind === 'heal' ? 'the partition healed' : 'the network was partitioned')
    case 'timer': {
      const name = (input as CustomTimer).kind
      return event(kind, `the timer “${name}” fired at [${node}]`, name)
    }
    case 'command': {
      const { do: name, handler } = input as CustomCommand
      return handler === 'onStart' ? event('start', `[${node}] started`) : event(kind, `[${node}] ran “${name}”`, name)
    }
    default:
      return []
  }
}
