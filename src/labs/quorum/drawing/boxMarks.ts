import type { OperationId } from '../../../engine/kernel/role.ts'
import { operationIn } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { ClientState, Name } from '../../../protocols/quorum/messages.ts'
import { outcomeOf } from '../../../protocols/quorum/result.ts'
import type { OutcomeLabel } from '../picture/outcomeLabel.ts'
import { lastOf, type ShownGet, type ShownPut } from '../picture/shown.ts'
import { missedBy, whereText } from '../picture/staleness.ts'
import { answerText, cut, outcomeText } from '../words.ts'
import type { BoxPlace } from './layout.ts'
import type { Scene } from './replicaMarks.ts'

/** A client, with what it asked last. */
export interface BoxMark extends BoxPlace {
  readonly name: Name
  /** As much of it as there is room for. */
  readonly shortName: string
  readonly title: string
  /** From the frame to its name, which stays there whatever follows it. */
  readonly inset: number
  /** What it has asked last, such as `put(k14, v2)`. */
  readonly call: string
  readonly outcome: string
  readonly tone: 'plain' | 'failed' | 'down'
  /** What came of it for the client's side of a cut. */
  readonly label: OutcomeLabel | undefined
  /** Its side of the figure that no replica is on: above them all, or below. */
  readonly outside: 'above' | 'below'
  /** The last step brought the outcome. */
  readonly changed: boolean
  readonly active: boolean
  readonly selected: boolean
}

/** The box of a client at one frame. */
export function boxMark(name: Name, place: BoxPlace, scene: Scene): BoxMark {
  const { frame, shown, focus, selected, cast, labelled = false } = scene
  const isDown = frame.status(name) === 'crashed'
  const asked = lastOf(frame, name, shown.key)
  // Where the network is cut, it is its side's last answer.
  const last = asked !== undefined && isOver(asked, scene) && !labelled ? undefined : asked
  const missed = last === undefined || isPut(last) ? undefined : missedBy(frame, last)
  const isStale = missed !== undefined
  const operation = last && operationIn(frame.operations, last.id)
  const label = (labelled && operation && outcomeOf(operation)) || undefined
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

/** Whether a get returned before the put on the figure began: it says nothing about that put. */
function isOver(asked: Asked, { frame, shown }: Scene): boolean {
  if (isPut(asked) || asked.id === shown.get?.id || shown.put === undefined) return false
  const returned_us = operationIn(frame.operations, asked.id)?.returned_us
  const begun_us = operationIn(frame.operations, shown.put.id)?.invoked_us ?? 0
  return returned_us !== undefined && returned_us <= begun_us
}

/** Height of a box at its normal size, what it leaves free on its sides, and the width of a letter in it. */
const BOX_HEIGHT = 42
const PADDING = 34
const LETTER = 9.2
/** The same where it is too narrow to leave much free: its frame, and the gap between the name and the call. */
const NARROW = { below: 160, padding: 18, letter: 9 } as const
/** Letters that the arrow before the outcome takes. */
const ARROW = 3
/** An outcome or a call of fewer letters says nothing. */
const LEAST = 2
/** Names of so many letters stand whole beside what their client has asked. */
const LEAST_NAME = 10

const scaleOf = ({ height }: BoxPlace) => Math.max(1, height / BOX_HEIGHT)
const isNarrow = (place: BoxPlace) => place.width < NARROW.below * scaleOf(place)

const insetOf = (place: BoxPlace): number => (isNarrow(place) ? NARROW.padding : PADDING) / 2

function lettersIn(place: BoxPlace): number {
  const { padding, letter } = isNarrow(place) ? NARROW : { padding: PADDING, letter: LETTER }
  return Math.floor((place.width - padding) / (letter * scaleOf(place)))
}

/** As much of a text as there is room for; nothing where that would say nothing. */
const fitted = (text: string, room: number): string => (room < LEAST ? '' : cut(text, room))

type Asked = ShownPut | ShownGet

const isPut = (one: Asked): one is ShownPut => 'value' in one

function callOf(one: Asked, longest = Number.POSITIVE_INFINITY): string {
  const key = cut(one.key, longest)
  return isPut(one) ? `put(${key}, ${cut(one.value, longest)})` : `get(${key})`
}

/** The call with as much of its key and its value as there is room for; its name, or nothing. */
function shortest(one: Asked, room: number): string {
  const found = [callOf(one), callOf(one, 8), callOf(one, 5)].find((text) => text.length <= room)
  return found ?? (room < 'put'.length ? '' : isPut(one) ? 'put' : 'get')
}

function outcomeWords(one: Asked): string {
  return isPut(one) ? outcomeText(one.status) : answerText(one.status, one.copy)
}

/** Whether a step of a client brought the return of an operation. */
function hasReturned({ before, after }: Step<unknown>, id: OperationId): boolean {
  const last = (state: unknown) => (state as Partial<ClientState> | undefined)?.returned?.at(-1)
  return last(after) === id && last(before) !== id
}
