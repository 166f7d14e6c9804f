import type { MessageId } from '../kernel/instruction.ts'
import type { Address } from '../kernel/role.ts'
import type { StepEvent } from '../kernel/tap.ts'

/** What of a run its events are named by: a recording has it, and so has an outline. */
export interface Traced {
  readonly steps: readonly TracedEvent[]
  /** In the order of their sending. */
  readonly messages: readonly TracedMessage[]
}

export type TracedEvent = Pick<StepEvent, 'kind' | 'node' | 'from' | 'input' | 'messageId'>

export interface TracedMessage {
  readonly id: MessageId
  readonly from: Address
  readonly to: Address
  readonly message: unknown
  readonly sentStep: number
  /** `Infinity` while it is in flight. */
  readonly endStep: number
}

/**
 * The name of a step: what happens, where, and which time, such as `notify 50>58 #2`. Where a correction adds a
 * step, the numbers of all that follow change, and their names stay.
 */
export function eventName(run: Traced, step: number): string | undefined {
  const event = run.steps[step - 1]
  if (event === undefined) return undefined
  if (isArrival(event)) return messageName(run, event.messageId as MessageId)
  const words = eventWords(event)
  const isAlike = (other: TracedEvent) => other.node === event.node && eventWords(other) === words
  return numbered(words, run.steps.slice(0, step).filter(isAlike).length)
}

/** The name of a message, which its arrival shares: `notify 50>58`. */
export function messageName({ messages }: Traced, id: MessageId): string | undefined {
  const named = messages.find((message) => message.id === id)
  if (named === undefined) return undefined
  const words = messageWords(named)
  const isAlike = (other: TracedMessage) => other.id <= id && other.to === named.to && messageWords(other) === words
  return numbered(words, messages.filter(isAlike).length)
}

/** The names of all steps, in their order. */
export function eventNames(run: Traced): string[] {
  const names = messageNames(run)
  const ofMessages = new Map(run.messages.map(({ id }, i) => [id, names[i]]))
  const name = namer()
  return run.steps.map(
    (event) => (isArrival(event) && ofMessages.get(event.messageId as MessageId)) || name(eventWords(event)),
  )
}

/** The names of all messages, in the order of their sending. */
export function messageNames({ messages }: Traced): string[] {
  return messages.map(messageWords).map(namer())
}

/** Numbers what has the same words. */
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

/** Whether a step is the end of a message's way, received or not. */
export function isArrival({ kind }: TracedEvent): boolean {
  return kind === 'message' || kind === 'lost'
}

/** `join @50`, `crash @58`, `drop notify 50>`, `heal`. */
export function eventWords({ kind, node, from, input }: TracedEvent): string {
  const what = kind === 'command' ? wordOf(input) : `${kind} ${wordOf(input)}`.trim()
  if (from !== null) return `${what} ${from}>${node ?? ''}`
  return node === null ? what : `${what} @${node}`
}

export function messageWords({ from, to, message }: TracedMessage): string {
  return `${wordOf(message)} ${from}>${to}`
}

/** What a protocol calls a message, a timer or a command. */
export function wordOf(input: unknown): string {
  const { kind, do: verb } = Object(input) as { kind?: unknown; do?: unknown }
  return typeof kind === 'string' ? kind : typeof verb === 'string' ? verb : ''
}
