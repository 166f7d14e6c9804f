import { create } from 'zustand'
import type { ScenarioKeyStep } from '../engine/scenario/scenario.ts'

/**
 * The key steps of a lecture for a page without a run, such as a calculator. Each key step's `at` holds the page's
 * settings.
 */
interface PresentedPageKeySteps {
  readonly keySteps: readonly ScenarioKeyStep[]
  readonly currentIndex: number
  /** Opens a key step. Called when the user clicks its dot in the footer. */
  onSelect(index: number): void
}

interface PresentedStop {
  /** The small heading above the figure, in the form "Section title · Stop title". */
  readonly topic: string | undefined
  /** The key steps, if the lecture is showing a page such as a calculator. Undefined if it is showing a run. */
  readonly page: PresentedPageKeySteps | undefined
}

/** The stop (one example in a lecture) that is on screen. Both fields are undefined outside a lecture. */
export const useCurrentLectureStopStore = create<PresentedStop>()(() => ({ topic: undefined, page: undefined }))
