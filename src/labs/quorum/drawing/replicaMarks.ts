import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { type Name, type ReplicaState, valueText } from '../../../protocols/quorum/messages.ts'
import { type Copy, type Version, versionsIn } from '../../../protocols/quorum/versions.ts'
import { fitText } from '../../../scene/fitText.ts'
import { changeOf, type Focus } from '../../../scene/focus.ts'
import type { Point } from '../../../scene/geometry.ts'
import type { Cast } from '../picture/row.ts'
import type { SchemeNote } from '../picture/schemeNotes.ts'
import { type Age, ageOf, formatAge, type Shown } from '../picture/shown.ts'
import type { MissedPut } from '../picture/staleness.ts'
import { STANDING_LABELS, type Standing, standingOf } from '../picture/standing.ts'
import { cut, type ReadPolicy } from '../words.ts'
import { type HintMark, hintMark } from './hintMarks.ts'
import type { StageLayout } from './layout.ts'

export interface ReplicaMark {
  readonly name: Name
  /** As much of its name as there is room for. */
  readonly label: string
  readonly title: string
  readonly at: Point
  readonly radius: number
  readonly value: string
  /** What stands in the circle: the value, or siblings under each other. */
  readonly lines: readonly string[]
  /** What it is for a leader's order, and what it has applied. */
  readonly note: SchemeNote | undefined
  /** What it keeps for others. */
  readonly hint: HintMark | undefined
  /** The value before the last step, where that changed it. */
  readonly before: string | undefined
  /** The last step changed it. */
  readonly changed: boolean
  readonly look: 'value' | 'nil' | 'down' | 'other'
  /** Beside its name: how its copy stands against the newest put. */
  readonly word: string
  readonly age: Age['kind'] | undefined
  /** Why the displayed get did not return this replica's value. */
  readonly standing: Standing['kind'] | undefined
  /** It held what the get should have returned, and was not heard in time. */
  readonly missed: boolean
  readonly words: StageLayout['words']
  readonly refuses: boolean
  readonly active: boolean
  readonly selected: boolean
  /** Rings around it, where the sets have no outlines. */
  readonly rings: readonly ('write' | 'read')[]
}

/** Letters of a value where it is smallest, and how much of its circle it may take. */
const SMALLEST = 13
export const VALUE_WIDTH = 1.8
/** How much of the way to the next replica a name may take. */
const NAME_WIDTH = 0.86
/** Width of a letter of a note. */
const NOTE_LETTER = 7.2

/** A frame and what is made of it, for all that is drawn. */
export interface Scene {
  readonly frame: Frame<unknown>
  readonly focus: Focus
  readonly shown: Shown
  readonly cast: Cast
  readonly layout: StageLayout
  readonly selected: Address | undefined
  /** What gets write to replicas; it names their messages. */
  readonly read?: ReadPolicy
  /** Who orders puts. */
  readonly scheme?: QuorumConfig['scheme']
  /** Whether outcomes are labelled as fresh, stale, NIL or refused: where the network is cut at some time. */
  readonly labelled?: boolean
}

/** A replica at one frame. */
export function replicaMark(
  name: Name,
  { frame, focus, shown, cast, layout, selected, scheme }: Scene,
  latest: readonly Version[],
  missed: MissedPut | undefined,
  note: SchemeNote | undefined,
): Omit<ReplicaMark, 'rings'> {
  const { key } = shown
  const state = frame.state(name) as ReplicaState | undefined
  const isOther = !cast.replicas.includes(name)
  const isDown = frame.status(name) === 'crashed'
  const copy = key === undefined ? undefined : state?.copies[key]
  const standing = isDown || isOther ? undefined : standingOf(frame, shown.get, missed, name, copy)
  const age = ageOf(copy, latest)
  const isMissed = standing?.isMissed ?? false
  const change = isOther ? undefined : changeOf(focus, name, 'copies')
  const old = key === undefined ? undefined : (change?.before as Record<string, Copy> | undefined)?.[key]
  const hint = hintMark(state?.hints ?? [], layout)
  const fitted = (value: string) => fitText(value, VALUE_WIDTH * layout.radius, SMALLEST * Math.max(1, layout.zoom))
  const noteLetters = Math.max(6, Math.floor(layout.spacing / (NOTE_LETTER * layout.zoom)))
  return {
    name,
    label: fitText(name, NAME_WIDTH * layout.spacing, 16 * Math.max(1, layout.zoom)),
    title: [
      `${name}: ${isDown ? 'down, ' : ''}${isOther ? 'not in the replica set of this key' : valueText(copy)}`,
      ...(isMissed ? ['not in the read quorum'] : []),
      ...(note && note.text !== '' ? [note.text] : []),
      ...(hint ? [hint.title] : []),
    ].join(', '),
    at: layout.places.get(name) as Point,
    radius: isOther ? layout.radius * 0.62 : layout.radius,
    value: fitted(valueText(copy)),
    lines: linesOf(copy, fitted),
    hint,
    note: note && !layout.dense && !isDown ? { ...note, text: cut(note.text, noteLetters) } : undefined,
    before: change && versionsIn(copy).length < 2 ? fitted(valueText(old)) : undefined,
    changed: change !== undefined,
    look: isDown ? 'down' : isOther ? 'other' : copy === undefined ? 'nil' : 'value',
    word: isDown
      ? 'down'
      : isOther
        ? hint
          ? 'fallback'
          : 'other keys'
        : standing
          ? STANDING_LABELS[standing.kind]
          : note?.differs
            ? 'differs'
            : scheme === 'everyone'
              ? ''
              : formatAge(age),
    age: age?.kind,
    standing: standing?.kind,
    missed: isMissed,
    words: layout.words,
    refuses: !isDown && (state?.refusing ?? 0) > 0,
    active: focus.nodes.includes(name),
    selected: name === selected,
  }
}

/** More siblings than these have no room in a circle. */
const MOST_LINES = 2

/** A value, or siblings under each other: "pen", "book"; "+1" where there are more. */
function linesOf(copy: Copy | undefined, fitted: (value: string) => string): string[] {
  const values = versionsIn(copy).map(({ value }) => fitted(value))
  if (values.length === 0) return ['NIL']
  return values.length <= MOST_LINES
    ? values
    : [...values.slice(0, MOST_LINES - 1), `+${values.length - MOST_LINES + 1}`]
}
