import type { MessageId } from '../kernel/instruction.ts'
import type { Address } from '../kernel/role.ts'
import type { StepEvent } from '../kernel/tap.ts'

/**
 * The steps and messages of a run, from which event names are derived. Both a recording and `traceScenario` provide
 * them.
 */
export interface Traced {
  readonly steps: readonly TracedEvent[]
  /** All messages, in sending order. */
  readonly messages: readonly TracedMessage[]
}

export type TracedEvent = Pick<StepEvent, 'kind' | 'node' | 'from' | 'input' | 'messageId'>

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
 * Returns a step's name, made of its kind, its nodes and its occurrence number, such as `notify 50>58 #2`. Names are
 * more stable than step numbers, which shift when a protocol fix adds a step.
 */
export function eventName(run: Traced, step: number): string | undefined {
  const event = run.steps[step - 1]
  if (event === undefined) return undefined
  if (isArrival(event)) return messageName(run, event.messageId as MessageId)
  const words = eventWords(event)
  const isAlike = (other: TracedEvent) => other.node === event.node && eventWords(other) === words
  return numbered(words, run.steps.slice(0, step).filter(isAlike).length)
}

/** Returns a message's name, such as `notify 50>58`. The step in which the message arrives has the same name. */
export function messageName({ messages }: Traced, id: MessageId): string | undefined {
  const named = messages.find((message) => message.id === id)
  if (named === undefined) return undefined
  const words = messageWords(named)
  const isAlike = (other: TracedMessage) => other.id <= id && other.to === named.to && messageWords(other) === words
  return numbered(words, messages.filter(isAlike).length)
}

/** Returns the names of all steps, in order. */
export function eventNames(run: Traced): string[] {
  const names = messageNames(run)
  const ofMessages = new Map(run.messages.map(({ id }, i) => [id, names[i]]))
  const name = namer()
  return run.steps.map(
    (event) => (isArrival(event) && ofMessages.get(event.messageId as MessageId)) || name(eventWords(event)),
  )
}

/** Returns the names of all messages, in sending order. */
export function messageNames({ messages }: Traced): string[] {
  return messages.map(messageWords).map(namer())
}

/** Returns a function that appends ` #2`, ` #3` and so on to repeated names. */
export function namer(): (words: string) => string {
  const counts = new Map<string, number>()
  return (words) => {
    const count = (counts.get(words) ?? 0) + 1
    counts.set(words, count)
    return numbered(words, count)
  }
}

function numbered(words: string, count: number): string {
  return count === 1 ? words : `${words} #${count}`
}

/** Whether a step is the arrival of a message, either delivered or lost. */
export function isArrival({ kind }: TracedEvent): boolean {
  return kind === 'message' || kind === 'lost'
}

/** Returns an event's name without its occurrence number: `join @50`, `crash @58`, `drop notify 50>`, `heal`. */
export function eventWords({ kind, node, from, input }: TracedEvent): string {
  const what = kind === 'command' ? wordOf(input) : `${kind} ${wordOf(input)}`.trim()
  if (from !== null) return `${what} ${from}>${node ?? ''}`
  return node === null ? what : `${what} @${node}`
}

export function messageWords({ from, to, message }: TracedMessage): string {
  return `${wordOf(message)} ${from}>${to}`
}

/** Returns the `kind` of a message or timer, or the `do` of a command. */
export function wordOf(input: unknown): string {
  const { kind, do: verb } = Object(input) as { kind?: unknown; do?: unknown }
  return typeof kind === 'string' ? kind : typeof verb === 'string' ? verb : ''
}
