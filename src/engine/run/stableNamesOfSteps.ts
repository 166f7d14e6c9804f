import type { MessageId } from '../kernel/instruction.ts'
import type { StepEvent } from '../kernel/observer.ts'
import type { Address } from '../kernel/role.ts'
import { addToCount, findById } from '../text/collections.ts'
import { fieldsOf } from '../text/fields.ts'

/**
 * The steps and messages of a run, from which event names are derived. Both a recording and `runAndTraceEvents` provide
 * them.
 */
export interface EventTraceOfRun {
  readonly steps: readonly TracedEvent[]
  /** All messages, in sending order. */
  readonly messages: readonly TracedMessage[]
}

type TracedEvent = Pick<StepEvent, 'kind' | 'node' | 'from' | 'input' | 'messageId'>

export interface TracedMessage {
  readonly id: MessageId
  readonly from: Address
  readonly to: Address
  readonly message: unknown
  readonly sentStep: number
  /** `Infinity` while the message is in flight. */
  readonly endStep: number
}

/**
 * Returns a step's name, such as `notify 50>58 #2` for the arrival of the second notify message from node 50 at node
 * 58. Names are more stable than step numbers, which shift when a change to the protocol adds a step.
 */
export function stableNameOfStep(run: EventTraceOfRun, step: number): string | undefined {
  const event = run.steps[step - 1]
  if (event === undefined) return undefined
  if (isMessageArrival(event)) return stableNameOfMessage(run, event.messageId as MessageId)
  const baseName = baseEventName(event)
  const hasSameName = (other: TracedEvent) => other.node === event.node && baseEventName(other) === baseName
  return numbered(baseName, run.steps.slice(0, step).filter(hasSameName).length)
}

/** Returns a message's name, such as `notify 50>58`. The step in which the message arrives has the same name. */
export function stableNameOfMessage({ messages }: EventTraceOfRun, id: MessageId): string | undefined {
  const target = findById(messages, id)
  if (target === undefined) return undefined
  const baseName = baseMessageName(target)
  const hasSameName = (other: TracedMessage) =>
    other.id <= id && other.to === target.to && baseMessageName(other) === baseName
  return numbered(baseName, messages.filter(hasSameName).length)
}

/** Returns the names of all steps, in order. */
export function stableNamesOfSteps(run: EventTraceOfRun): string[] {
  const names = stableNamesOfMessages(run)
  const ofMessages = new Map(run.messages.map(({ id }, i) => [id, names[i]]))
  const name = createRepeatedNameSuffixer()
  return run.steps.map(
    (event) => (isMessageArrival(event) && ofMessages.get(event.messageId as MessageId)) || name(baseEventName(event)),
  )
}

/** Returns the names of all messages, in sending order. */
export function stableNamesOfMessages({ messages }: EventTraceOfRun): string[] {
  return messages.map(baseMessageName).map(createRepeatedNameSuffixer())
}

/** Returns a function that appends ` #2`, ` #3` and so on to repeated names. */
export function createRepeatedNameSuffixer(): (baseName: string) => string {
  const counts = new Map<string, number>()
  return (baseName) => numbered(baseName, addToCount(counts, baseName))
}

function numbered(baseName: string, count: number): string {
  return count === 1 ? baseName : `${baseName} #${count}`
}

/** Whether a step is the arrival of a message, either delivered or lost. */
function isMessageArrival({ kind }: TracedEvent): boolean {
  return kind === 'message' || kind === 'lost'
}

/**
 * Returns an event's name without its occurrence number. Examples are `join @50` (a command at node 50), `crash @58`,
 * `drop notify 50>` (a message from node 50 is dropped) and `heal`.
 */
function baseEventName({ kind, node, from, input }: TracedEvent): string {
  const description = kind === 'command' ? kindOfHandlerInput(input) : `${kind} ${kindOfHandlerInput(input)}`.trim()
  if (from !== null) return `${description} ${from}>${node ?? ''}`
  return node === null ? description : `${description} @${node}`
}

/** A message that a later version has added to stored runs needs a `stableName`, or it would take another's number. */
function baseMessageName({ from, to, message }: TracedMessage): string {
  const { stableName } = fieldsOf(message)
  return `${typeof stableName === 'string' ? stableName : kindOfHandlerInput(message)} ${from}>${to}`
}

/** Returns the `kind` of a message or timer, or the `do` of a command. */
export function kindOfHandlerInput(input: unknown): string {
  const { kind, do: verb } = fieldsOf(input)
  return typeof kind === 'string' ? kind : typeof verb === 'string' ? verb : ''
}
