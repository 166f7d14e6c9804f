import type { Sentence } from '../../../engine/kernel/role.ts'
import type { ScenarioKeyStep } from '../../../engine/scenario/scenario.ts'
import { shortenKeyStepHeadline } from '../../../scene/keyStepClaims.ts'
import type { SteppingMode } from '../../../store/player/stops.ts'
import type { LectureProgress } from '../lectureStore.ts'

/** The fields of a key step that the speaker view needs. */
interface SpeakerKeyStep {
  readonly step: number
  readonly beat: Pick<ScenarioKeyStep, 'claim' | 'question' | 'notes'>
}

/** The state of the presentation window. It is plain data, because it is sent to other windows. */
export interface PresentationState {
  /** The title of the run, or undefined on a page without a run. */
  readonly title: string | undefined
  /** The absolute URL of the current step, or undefined if the scenario is too large for a link. */
  readonly link: string | undefined
  /**
   * The absolute URL of the next key step, or else of the next lecture item. Undefined if nothing follows or the link
   * would be too long.
   */
  readonly ahead: string | undefined
  /** Whether the QR code covers the slide. */
  readonly isQrFullScreen: boolean
  readonly pace: SteppingMode
  readonly cursor: number
  /** The key steps of the run or lecture page. For a page, `cursor` is an index into this list. */
  readonly beats: readonly SpeakerKeyStep[]
  /** The headline of the key step at the cursor. Undefined between key steps, or if an edit made the headline false. */
  readonly claim: Sentence | undefined
  /** The lecture in progress, if the window shows one of its runs or pages. */
  readonly lecture: LectureProgress | undefined
}

/** Returns the number of key steps up to the cursor. The last of them is the current key step. */
export function countReachedKeySteps({ beats, cursor }: Pick<PresentationState, 'beats' | 'cursor'>): number {
  return beats.filter(({ step }) => step <= cursor).length
}

const nextStop = ({ lecture }: PresentationState) => lecture?.stops[lecture.at + 1]

/** Returns what the → key will show next: the next key step, or the next lecture item if no key step is left. */
export function findNextKeyStepOrLectureItem(
  shown: PresentationState,
): { readonly kind: 'beat' | 'stop'; readonly words: string } | undefined {
  const beat = shown.beats[countReachedKeySteps(shown)]?.beat
  if (beat !== undefined) return { kind: 'beat', words: beat.claim }
  const stop = nextStop(shown)
  return stop && { kind: 'stop', words: stop.question }
}

/** An entry in the speaker view's row of key steps. */
export interface SpeakerOutlineItem {
  readonly name: string
  readonly tense: 'past' | 'now' | 'future'
  /** True if the entry represents the next run or page of the lecture. False if it is a key step of the current run. */
  readonly isStop: boolean
}

export function buildSpeakerOutline(shown: PresentationState): readonly SpeakerOutlineItem[] {
  const now = countReachedKeySteps(shown) - 1
  const items = shown.beats.map(({ beat }, i): SpeakerOutlineItem => {
    const tense = i < now ? 'past' : i === now ? 'now' : 'future'
    return { name: shortenKeyStepHeadline(beat.claim), tense, isStop: false }
  })
  const stop = nextStop(shown)
  return stop ? [...items, { name: stop.question, tense: 'future', isStop: true }] : items
}
