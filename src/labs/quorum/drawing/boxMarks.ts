import type { OperationId } from '../../../engine/kernel/role.ts'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { QuorumClientState, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { getQuorumOutcome } from '../../../protocols/quorum/result.ts'
import type { OutcomeLabel } from '../picture/outcomeLabel.ts'
import { lastOf, type ShownGet, type ShownPut } from '../picture/shown.ts'
import { missedBy, whereText } from '../picture/staleness.ts'
import { answerText, cut, outcomeText } from '../words.ts'
import type { BoxPlace } from './layout.ts'
import type { Scene } from './replicaMarks.ts'

/** A client's box, showing its latest operation. */
export interface BoxMark extends BoxPlace {
  readonly name: QuorumNodeName
  /** The name, truncated to fit. */
  readonly shortName: string
  readonly title: string
  /** The distance from the box's left edge to the name. It does not depend on the text after the name. */
  readonly inset: number
  /** The latest operation, such as `put(k14, v2)`. */
  readonly call: string
  readonly outcome: string
  readonly tone: 'plain' | 'failed' | 'down'
  /** The outcome badge, shown in runs that have a network partition. */
  readonly label: OutcomeLabel | undefined
  /** The side of the box that faces away from the replicas. */
  readonly outside: 'above' | 'below'
  /** Whether the last step produced the outcome. */
  readonly changed: boolean
  readonly active: boolean
  readonly selected: boolean
}

export function boxMark(name: QuorumNodeName, place: BoxPlace, scene: Scene): BoxMark {
  const { frame, shown, focus, selected, cast, labelled = false } = scene
  const isDown = frame.status(name) === 'crashed'
  const asked = lastOf(frame, name, shown.key)
  // In a run with a partition, keep an old result, because it is the latest result on the client's side.
  const last = asked !== undefined && isOver(asked, scene) && !labelled ? undefined : asked
  const missed = last === undefined || isPut(last) ? undefined : missedBy(frame, last)
  const isStale = missed !== undefined
  const operation = last && findOperationById(frame.operations, last.id)
  const label = (labelled && operation && getQuorumOutcome(operation)) || undefined
  const letters = lettersIn(place)
  const most = last === undefined ? letters : Math.max(LEAST_NAME, Math.floor(letters / 2))
  const shortName = cut(name, Math.min(letters, most))
  const whole =
    last === undefined || last.status === 'pending'
      ? ''
      : isStale && label === undefined
        ? `stale ${cut(outcomeWords(last), 8)}`
        : cut(outcomeWords(last), 14)
  const outcome = fitted(whole, letters - shortName.length - ARROW)
  const room = letters - shortName.length - (outcome === '' ? 0 : outcome.length + ARROW)
  return {
    ...place,
    name,
    shortName,
    inset: insetOf(place),
    title: [
      name,
      isDown ? ', down' : '',
      last ? `: ${callOf(last)}` : '',
      whole && ` → ${whole}`,
      isStale ? `: ${whereText(missed)}` : '',
    ].join(''),
    call: last === undefined ? '' : shortest(last, room),
    outcome,
    label,
    outside: cast.top.includes(name) ? 'above' : 'below',
    tone: isDown ? 'down' : isStale || last?.status === 'failed' || last?.status === 'unavailable' ? 'failed' : 'plain',
    changed: last !== undefined && frame.last?.node === name && hasReturned(frame.last, last.id),
    active: focus.nodes.includes(name),
    selected: name === selected,
  }
}

/** Whether a get returned before the displayed put started, which makes the get irrelevant to that put. */
function isOver(asked: Asked, { frame, shown }: Scene): boolean {
  if (isPut(asked) || asked.id === shown.get?.id || shown.put === undefined) return false
  const returned_us = findOperationById(frame.operations, asked.id)?.returned_us
  const begun_us = findOperationById(frame.operations, shown.put.id)?.invoked_us ?? 0
  return returned_us !== undefined && returned_us <= begun_us
}

/** The normal height of a box, its total horizontal padding, and the width of one character. */
const BOX_HEIGHT = 42
const PADDING = 34
const LETTER = 9.2
/** The smaller padding and character width for boxes narrower than `below`. */
const NARROW = { below: 160, padding: 18, letter: 9 } as const
/** The width of the arrow before the outcome, in characters. */
const ARROW = 3
/** An outcome with fewer characters than this is omitted. */
const LEAST = 2
/** Names up to this length are not truncated to make space for the operation. */
const LEAST_NAME = 10

const scaleOf = ({ height }: BoxPlace) => Math.max(1, height / BOX_HEIGHT)
const isNarrow = (place: BoxPlace) => place.width < NARROW.below * scaleOf(place)

const insetOf = (place: BoxPlace): number => (isNarrow(place) ? NARROW.padding : PADDING) / 2

function lettersIn(place: BoxPlace): number {
  const { padding, letter } = isNarrow(place) ? NARROW : { padding: PADDING, letter: LETTER }
  return Math.floor((place.width - padding) / (letter * scaleOf(place)))
}

/** Truncates a text to fit. Returns an empty string if too little would remain. */
const fitted = (text: string, room: number): string => (room < LEAST ? '' : cut(text, room))

type Asked = ShownPut | ShownGet

const isPut = (one: Asked): one is ShownPut => 'value' in one

function callOf(one: Asked, longest = Number.POSITIVE_INFINITY): string {
  const key = cut(one.key, longest)
  return isPut(one) ? `put(${key}, ${cut(one.value, longest)})` : `get(${key})`
}

/** Returns the longest form of the call that fits: with its key and value, only its name, or nothing. */
function shortest(one: Asked, room: number): string {
  const found = [callOf(one), callOf(one, 8), callOf(one, 5)].find((text) => text.length <= room)
  return found ?? (room < 'put'.length ? '' : isPut(one) ? 'put' : 'get')
}

function outcomeWords(one: Asked): string {
  return isPut(one) ? outcomeText(one.status) : answerText(one.status, one.copy)
}

/** Whether the client's operation returned in this step. */
function hasReturned({ before, after }: Step<unknown>, id: OperationId): boolean {
  const last = (state: unknown) => (state as Partial<QuorumClientState> | undefined)?.returned?.at(-1)
  return last(after) === id && last(before) !== id
}
