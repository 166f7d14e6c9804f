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
  /** Undefined if the stop is a run, whose key steps are in its scenario. */
  readonly page: PresentedPageKeySteps | undefined
}

/** The stop of a lecture that is on screen. The lecture sets both fields, and clears them when the user leaves it. */
export const useCurrentLectureStopStore = create<PresentedStop>()(() => ({ topic: undefined, page: undefined }))
