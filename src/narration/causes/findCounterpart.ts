import type { Microseconds } from '../../engine/kernel/time.ts'
import type { EventTraceOfRun } from '../../engine/run/stableNamesOfSteps.ts'

/** A step or a message of a run. */
export interface NamedEvent {
  /** The stable name, such as `notify 50>58 #2`. */
  readonly name: string
  readonly time_us: Microseconds
  /** Identifies the command that has led to the event through a chain of messages. Undefined after a timer. */
  readonly origin: string | undefined
  /** The label of the message. It is computed on demand, because it may run the user's code. */
  readonly getLabel: () => string | undefined
}

const withoutCount = ({ name }: NamedEvent) => name.replace(/ #\d+$/, '')

/**
 * Returns the index of the same event in another run, or -1. The count in a name is the last resort, because a removed
 * retry or duplicate shifts it: the events are first matched by their labels and times.
 */
export function findCounterpart(events: readonly NamedEvent[], index: number, others: readonly NamedEvent[]): number {
  const event = events[index]
  if (event === undefined) return -1
  const label = event.getLabel()
  // Two requests can send messages that look the same.
  const mayBeSame = (other: NamedEvent) => !event.origin || !other.origin || other.origin === event.origin
  const isAlike = (other: NamedEvent) =>
    withoutCount(other) === withoutCount(event) && mayBeSame(other) && other.getLabel() === label
  const isSimultaneous = (other: NamedEvent) => other.time_us === event.time_us && isAlike(other)
  const matches = [isSimultaneous, isAlike].find((test) => others.some(test))
  if (matches === undefined) return others.findIndex((other) => other.name === event.name && mayBeSame(other))
  const counterpart = others.filter(matches)[events.slice(0, index).filter(matches).length]
  return counterpart ? others.indexOf(counterpart) : -1
}

/** Returns the `origin` of each step, starting with step 1. */
export function listOriginsOfSteps({ steps, messages }: EventTraceOfRun): (string | undefined)[] {
  const sentSteps = new Map(messages.map(({ id, sentStep }) => [id, sentStep]))
  const origins: (string | undefined)[] = []
  for (const { kind, node, input, messageId } of steps) {
    const sentStep = sentSteps.get(messageId ?? -1) ?? 0
    origins.push(kind === 'command' ? JSON.stringify([node, input]) : origins[sentStep - 1])
  }
  return origins
}
