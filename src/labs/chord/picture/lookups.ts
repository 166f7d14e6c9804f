import type { OperationId } from '../../../engine/kernel/role.ts'
import type { Operation } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type {
  Asked,
  ChordCommand,
  ChordMessage,
  ChordState,
  Query,
  Routing,
} from '../../../protocols/chord/messages.ts'
import type { Answer } from '../../../protocols/dht/answers.ts'
import { hopsText, hopsTo, pathTo } from '../../../protocols/dht/answers.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import { MOST_SVG } from '../drawing/ringScene.ts'
import { type WrongAnswer, wrongAnswerOf } from './wrongAnswer.ts'

/** A lookup as far as it has come at a frame. */
export interface ShownLookup {
  readonly operation: OperationId
  readonly routing: Routing
  /** The nodes that it has been at, the one that was asked first; where it is done, with the owner. */
  readonly path: readonly Id[]
  readonly hops: number
  /** `failed`: nobody was left to ask. */
  readonly state: 'pending' | 'found' | 'failed'
  /** The answer, where it came from a node that does not own the key. */
  readonly wrong?: WrongAnswer | undefined
  /** What sets it apart from an earlier one by the same pointers: "again, after 20 crashed". */
  readonly again?: string
}

/** Lookups of one key from one node: the frame is about one of them. */
export interface Comparison {
  readonly key: Id
  readonly from: Id
  /** At most two, a lookup by fingers before one by successors. */
  readonly lookups: readonly ShownLookup[]
}

/**
 * The lookup of the frame's event with the latest other one of the same key from the same node: that by the other
 * pointers, or else the one before it. Undefined when there is nothing to compare: a lookup that nobody has asked
 * to travel in a way of its own, alone.
 */
export function comparisonAt(frame: Frame<unknown>, config: ChordConfig): Comparison | undefined {
  const current = operationOf(frame)
  const operations = frame.operations.filter(({ description }) => (description as Asked).do === 'lookup')
  const event = operations.find(({ id }) => id === current)
  if (event === undefined) return undefined
  const { key, from } = event.description as Asked
  const same = operations.filter(({ description }) => {
    const asked = description as Asked
    return asked.key === key && asked.from === from
  })
  const routingOf = ({ description }: Operation) => (description as Asked).routing ?? config.routing
  const others = same.filter((one) => one !== event)
  const other = others.findLast((one) => routingOf(one) !== routingOf(event)) ?? others.at(-1)
  if (other === undefined && (event.description as Asked).routing === undefined) return undefined
  const both = [...(other === undefined ? [] : [other]), event]
  const lookups = both
    .sort((a, b) => Number(routingOf(a) !== 'finger') - Number(routingOf(b) !== 'finger') || a.id - b.id)
    .map((one, i, [first]) => {
      const shown = shownLookup(frame, one, routingOf(one))
      const isAgain = i === 1 && first !== undefined && routingOf(first) === shown.routing
      return isAgain ? { ...shown, again: againWords(frame, first, one) } : shown
    })
  return { key, from, lookups }
}

/** How a lookup differs from an earlier one of the same kind: by the nodes that crashed between the two. */
function againWords(frame: Frame<unknown>, first: Operation, second: Operation): string {
  const crashed = new Set<Id>()
  for (let at = frame.cursor; at > 0; at--) {
    const step = frame.recording.step(at)
    if (step === undefined || step.time_us < first.invoked_us) break
    if (step.kind === 'crash' && step.node !== null && step.time_us <= second.invoked_us) crashed.add(step.node as Id)
  }
  if (crashed.size === 0) return 'again'
  const [one] = crashed
  return `again, after ${crashed.size === 1 ? `node ${one}` : `${crashed.size} nodes`} crashed`
}

/** The comparison that the page shows: on a ring that is painted, numbered ways lie upon each other. */
export function shownComparison(frame: Frame<unknown>, config: ChordConfig): Comparison | undefined {
  return frame.addresses.length > MOST_SVG ? undefined : comparisonAt(frame, config)
}

/** Steps back that are looked at: a lookup's messages cause each other, and what acknowledges them. */
const MOST_CAUSES = 64

/** The wrong answer that the last step is about: what happens to the ring later is no matter of it. */
export function wrongAnswerAt(frame: Frame<unknown>): WrongAnswer | undefined {
  const id = operationBehind(frame, frame.last)
  const operation = frame.operations.find((one) => one.id === id)
  return operation && wrongAnswerOf(frame, operation)
}

/** The operation that the last step, or else the coming one, is about. */
function operationOf(frame: Frame<unknown>): OperationId | undefined {
  return operationBehind(frame, frame.last) ?? queryOf(frame.next)?.operation
}

/** The operation that a step belongs to: its own, or that of the step that caused it, and so on. */
function operationBehind(frame: Frame<unknown>, last: Step<unknown> | undefined): OperationId | undefined {
  let step = last
  for (let i = 0; step !== undefined && i < MOST_CAUSES; i++) {
    const { kind, node, time_us, input, causedBy } = step
    // Who asks a node for a key begins an operation; its maintenance is none.
    if (kind === 'command' && 'key' in (input as ChordCommand))
      return frame.operations.findLast((one) => one.node === node && one.invoked_us === time_us)?.id
    const query = queryOf(step)
    if (query !== undefined) return query.operation
    step = causedBy === null ? undefined : frame.recording.step(causedBy)
  }
  return undefined
}

/** The query in a message that arrives or is lost. */
function queryOf(step: Step<unknown> | undefined): Query | undefined {
  if (step?.kind !== 'message' && step?.kind !== 'lost') return undefined
  return queryIn(step.input as ChordMessage)
}

function queryIn(message: ChordMessage): Query | undefined {
  return 'query' in message ? message.query : undefined
}

function shownLookup(frame: Frame<unknown>, operation: Operation, routing: Routing): ShownLookup {
  const { id } = operation
  const answer = operation.result as Answer | undefined
  if (answer !== undefined && answer.owner !== null) {
    const path = pathTo(answer.owner, answer.path)
    const wrong = wrongAnswerOf(frame, operation)
    return { operation: id, routing, path, hops: hopsTo(answer.owner, answer), state: 'found', wrong }
  }
  const path = answer?.path ?? pathSoFar(frame, operation)
  return { operation: id, routing, path, hops: path.length - 1, state: answer ? 'failed' : 'pending' }
}

/** The longest path that a message on its way, the last event or a waiting node carries of a lookup. */
function pathSoFar(frame: Frame<unknown>, { id, node }: Operation): readonly Id[] {
  let longest: readonly Id[] = [node as Id]
  const take = (query: Query | undefined) => {
    if (query?.operation === id && query.path.length > longest.length) longest = query.path
  }
  for (const { message } of frame.inFlight) take(queryIn(message as ChordMessage))
  take(queryOf(frame.last))
  if (longest.length > 1) return longest
  for (const address of frame.addresses) waitingAt(frame, address as Id).forEach(take)
  return longest
}

function waitingAt(frame: Frame<unknown>, address: Id): readonly Query[] {
  const { waiting } = frame.state(address) as ChordState
  return waiting === undefined ? [] : Object.values(waiting).flatMap((one) => (one.for === 'hop' ? [one.query] : []))
}

/**
 * "Fingers: 3 hops", "Successors only: 2 hops so far", "Fingers again, after 20 crashed: 2 hops",
 * "Fingers: 1 hop, wrong: 38 owns 30".
 */
export function lookupText({ routing, hops, state, wrong, again }: ShownLookup): string {
  const by = routing === 'finger' ? 'Fingers' : 'Successors only'
  const how = again === undefined ? by : `${by} ${again}`
  if (state === 'failed') return `${how}: failed after ${hopsText(hops)}`
  if (wrong !== undefined) return `${how}: ${hopsText(hops)}, wrong result (node ${wrong.owner} owns key ${wrong.key})`
  return `${how}: ${hopsText(hops)}${state === 'found' ? '' : ' so far'}`
}
