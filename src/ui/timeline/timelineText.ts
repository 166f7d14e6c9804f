import type { Microseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { MessageRecord, Step } from '../../engine/record/step.ts'
import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../engine/text/plural.ts'
import { describeMessageLoss, type NarratableProtocol } from '../../narration/stepSentence.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import type { Branch } from '../../store/session/branchTree.ts'
import { describeUserAction, formatActionAsPhraseParts } from './actionText.ts'

const inReadableUnit = (time_us: Microseconds): [value: number, unit: string] =>
  time_us >= 1_000_000 ? [time_us / 1_000_000, 's'] : [time_us / 1_000, 'ms']

/** Formats a simulated time in milliseconds or seconds: `90 ms`, `1.25 s`. */
export function formatSimulatedTime(time_us: Microseconds): string {
  const [value, unit] = inReadableUnit(time_us)
  return `${formatWithSeparators(value)} ${unit}`
}

/** Formats a simulated time with four significant digits, for use where space is limited. */
export function formatShortSimulatedTime(time_us: Microseconds): string {
  const [value, unit] = inReadableUnit(time_us)
  return `${value >= 1000 ? formatWithSeparators(Math.round(value)) : formatFourDigits(value)} ${unit}`
}

/** A page's first number format is slow to create, so it waits for its first use. */
let fourDigits: Intl.NumberFormat | undefined

function formatFourDigits(value: number): string {
  fourDigits ??= new Intl.NumberFormat('en', { maximumSignificantDigits: 4 })
  return fourDigits.format(value)
}

export function formatInFlightCount(inFlight: number): string {
  return inFlight === 0 ? 'Nothing in flight' : `${formatCountWithSeparators(inFlight, 'message')} in flight`
}

/** Describes the kind of event in a step and the node at which it happens. */
export function describeStepEvent(step: Step, names: NarratableProtocol, world?: World): string {
  const [node, from] = [formatNodeName(step.node), formatNodeName(step.from)]
  const customText = names.narration?.describeEvent?.(step)
  if (customText !== undefined) return customText
  switch (step.kind) {
    case 'message':
      return `${node} receives “${names.label(step.input, world)}”`
    case 'lost':
      return `message “${names.label(step.input, world)}” from ${from} is lost`
    case 'timer':
      return `a timer fires at ${node}`
    case 'command':
      return `${node} ${describeCommand(step.input as UserCommand)}`
    case 'crash':
      return `${node} crashes`
    case 'recover':
      return `${node} recovers`
    case 'partition':
      return 'the network is partitioned'
    case 'heal':
      return 'the network heals'
    case 'advance':
      return 'time passes'
    default:
      return `message “${names.label(step.input, world)}” is ${MESSAGE_ACTION_RESULTS[step.kind]}`
  }
}

const MESSAGE_ACTION_RESULTS = { drop: 'dropped', delay: 'delayed', duplicate: 'duplicated', deliver: 'delivered now' }

/**
 * Most commands are described as "starts <verb>", such as "starts lookup". These are the exceptions, by command name.
 */
const COMMAND_PHRASES: PhraseTable = {
  start: 'starts',
  timeout: 'times out',
  hold: 'pauses its timers',
  release: 'resumes its timers',
  pause: 'pauses',
  snapshot: 'takes a snapshot',
  beat: 'sends a heartbeat',
  slow: 'changes its speed',
  skew: 'sets its clock',
  stall: 'stalls',
  replicate: 'replicates',
}

/**
 * Describes a command from the node's point of view: `starts lookup 42`. Some labs wrap the user's action in the
 * command's `asked` field, so the arguments are also read from there.
 */
function describeCommand(command: UserCommand): string {
  const [verb, ...rest] = formatActionAsPhraseParts({ ...command, ...command.asked })
  return [COMMAND_PHRASES[command.do] ?? `starts ${verb}`, ...rest].join(' ')
}

/** Describes when a message was sent and when it arrives or is lost, in steps and in simulated time. */
export function describeMessageTiming(
  record: MessageRecord,
  time: (step: number) => Microseconds | undefined,
  numberOf: (step: number) => string = formatWithSeparators,
): string {
  const { sentStep, endStep, sentAt_us, dueAt_us, lost } = record
  const sent = `sent in step ${numberOf(sentStep)} (${formatSimulatedTime(sentAt_us)})`
  if (lost !== undefined) {
    const why = endStep > sentStep ? `, lost in step ${numberOf(endStep)}` : ''
    return `${sent}${why}: ${describeMessageLoss(record)}`
  }
  const at = dueAt_us ?? time(endStep)
  const when = at === undefined ? '' : ` (${formatSimulatedTime(at)})`
  return Number.isFinite(endStep)
    ? `${sent}, arrives in step ${numberOf(endStep)}${when}`
    : `${sent}, still in flight${at === undefined ? '' : `, due at ${formatSimulatedTime(at)}`}`
}

/** Describes the action that created a branch and the step after which it happened. */
export function describeBranchOrigin(
  branch: Branch,
  names: NarratableProtocol,
  recording: Recording | undefined,
): string {
  const { origin } = branch
  if (origin === undefined) return 'the original scenario'
  const step = origin.action.at_step ?? 0
  return `after step ${recording ? formatStepNumber(recording, step) : formatWithSeparators(step)}: ${describeUserAction(origin.action, names, recording)}`
}

/** A command to a node. A client of Raft wraps its request in `asked`. */
interface UserCommand {
  readonly do: string
  readonly asked?: { readonly do: string }
}
