import type { Sentence } from '../../engine/kernel/role.ts'
import type { Beat } from '../../engine/scenario/scenario.ts'
import { shortClaim } from '../../scene/beats.ts'
import type { FollowedLecture } from '../../store/lecture.ts'
import type { Pace } from '../../store/stops.ts'

/** What a speaker needs of a beat. */
interface SpokenBeat {
  readonly step: number
  readonly beat: Pick<Beat, 'claim' | 'question' | 'notes'>
}

/** What the window that presents shows, as plain data: it crosses to other windows. */
export interface Shown {
  /** Of the run; undefined on a page without one. */
  readonly title: string | undefined
  /** The whole address of the frame; undefined when it is too large for one. */
  readonly link: string | undefined
  /** The same of what → leads to, among the beats and stops; undefined where nothing follows, too. */
  readonly ahead: string | undefined
  /** Whether the code for phones covers it. */
  readonly isCodeBig: boolean
  readonly pace: Pace
  readonly cursor: number
  /** Those of the run, or of a page that a lecture stops at: there the cursor counts them. */
  readonly beats: readonly SpokenBeat[]
  /** What the beat at the cursor claims; undefined between beats, or where an edit made it false. */
  readonly claim: Sentence | undefined
  /** The lecture that is given, if what is shown is one of its stops. */
  readonly lecture: FollowedLecture | undefined
}

/** How many of the beats are reached; the last of them is the one that is spoken about. */
export function reachedBeats({ beats, cursor }: Pick<Shown, 'beats' | 'cursor'>): number {
  return beats.filter(({ step }) => step <= cursor).length
}

const nextStop = ({ lecture }: Shown) => lecture?.stops[lecture.at + 1]

/** What → leads to: a beat, or after the last one the next stop of the lecture. */
export function nextOf(shown: Shown): { readonly kind: 'beat' | 'stop'; readonly words: string } | undefined {
  const beat = shown.beats[reachedBeats(shown)]?.beat
  if (beat !== undefined) return { kind: 'beat', words: beat.claim }
  const stop = nextStop(shown)
  return stop && { kind: 'stop', words: stop.question }
}

/** A point of the line of beats. */
export interface Point {
  readonly name: string
  readonly tense: 'past' | 'now' | 'future'
  /** Whether it is the next stop of the lecture, not a beat of this run. */
  readonly isStop: boolean
}

export function lineOf(shown: Shown): readonly Point[] {
  const now = reachedBeats(shown) - 1
  const points = shown.beats.map(({ beat }, i): Point => {
    const tense = i < now ? 'past' : i === now ? 'now' : 'future'
    return { name: shortClaim(beat.claim), tense, isStop: false }
  })
  const stop = nextStop(shown)
  return stop ? [...points, { name: stop.question, tense: 'future', isStop: true }] : points
}
