import type { LectureDocument, LectureScreen } from '../../../engine/lecture/lecture.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { ScenarioKeyStep } from '../../../engine/scenario/scenario.ts'
import { changeOutsideFormulas } from '../../../narration/story/formulaMarkup.ts'
import { shortenKeyStepHeadline } from '../../../narration/story/keyStepClaims.ts'
import type { SteppingMode } from '../../../store/player/stops.ts'
import type { QuestionState } from '../activity/questionState.ts'
import { findKeyStepOfScreen, findScreenOutsideCurrentStop } from '../lectureScreens.ts'
import { findLectureStopOfScreen } from '../lectureStore.ts'

/** The fields of a key step that the speaker view needs. */
interface SpeakerKeyStep {
  readonly step: number
  readonly definition: Pick<ScenarioKeyStep, 'claim' | 'question' | 'notes'>
}

/** The state of the presentation window. It is plain data, because it is sent to other windows. */
export interface PresentationState {
  /** The lecture's topic line, or else the title of the run. */
  readonly title: string | undefined
  /** The absolute URL of the current step, or undefined if the scenario is too large for a link. */
  readonly link: string | undefined
  /** The absolute URL of the run's next key step. Undefined if the next screen comes from the lecture instead. */
  readonly ahead: string | undefined
  /** The phases and votes of the lecture's questions. */
  readonly questions?: Readonly<Record<string, QuestionState>>
  /** Whether the QR code covers the slide. */
  readonly isQrFullScreen: boolean
  /** Whether the audience sees a black screen. */
  readonly isBlank: boolean
  /** Whether the blank board covers the screen. */
  readonly isBoardOpen?: boolean
  readonly pace: SteppingMode
  /** The step on screen while a key step is opened. The link names that key step. */
  readonly cursorInOpenedStep?: number | undefined
  readonly cursor: number
  /** The key steps of the run or of the lecture's stop. For a stop, `cursor` is an index into this list. */
  readonly keySteps: readonly SpeakerKeyStep[]
  /** The headline of the key step at the cursor. Undefined between key steps, or if an edit made the headline false. */
  readonly claim: Sentence | undefined
  /** Whether the lecturer has changed the run or page on screen. The prepared question and notes may then be wrong. */
  readonly isChanged: boolean
  /** The position in the lecture, if the window shows one of its screens. The lecture itself is sent separately. */
  readonly position: LecturePosition | undefined
}

interface LecturePosition {
  readonly id: string
  readonly screen: LectureScreen
  /** The screen that follows. Undefined at the end of the lecture. */
  readonly next: LectureScreen | undefined
}

/** Returns the number of key steps up to the cursor. The last of them is the current key step. */
export function countReachedKeySteps({ keySteps, cursor }: Pick<PresentationState, 'keySteps' | 'cursor'>): number {
  return keySteps.filter(({ step }) => step <= cursor).length
}

/** Returns the headline or title of the screen that the → key will show next, or undefined if nothing follows. */
export function describeNextScreen(shown: PresentationState, lecture: LectureDocument | undefined): string | undefined {
  if (shown.position === undefined || shown.ahead !== undefined)
    return shown.keySteps[countReachedKeySteps(shown)]?.definition.claim
  const { next } = shown.position
  if (lecture === undefined || next === undefined) return undefined
  return findKeyStepOfScreen(lecture, next)?.claim ?? `Title screen: ${lecture.sections[next.section]?.title}`
}

/** An entry in the speaker view's row of key steps. */
export interface SpeakerOutlineItem {
  readonly name: string
  readonly tense: 'past' | 'now' | 'future'
  /** True if the entry represents the lecture's next stop or section. False if it is a key step of the current stop. */
  readonly isStop: boolean
}

export function buildSpeakerOutline(
  shown: PresentationState,
  lecture: LectureDocument | undefined,
): readonly SpeakerOutlineItem[] {
  const now = countReachedKeySteps(shown) - 1
  const items = shown.keySteps.map(({ definition }, i): SpeakerOutlineItem => {
    const tense = i < now ? 'past' : i === now ? 'now' : 'future'
    return {
      name: changeOutsideFormulas(definition.claim, lecture?.formulas, shortenKeyStepHeadline),
      tense,
      isStop: false,
    }
  })
  const next = lecture && shown.position && findScreenOutsideCurrentStop(lecture, shown.position.screen, 1)
  const name = next && (findLectureStopOfScreen(lecture, next) ?? lecture.sections[next.section])?.title
  return name === undefined ? items : [...items, { name, tense: 'future', isStop: true }]
}
