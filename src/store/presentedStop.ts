import { create } from 'zustand'
import type { ScenarioKeyStep } from '../engine/scenario/scenario.ts'

/** The key steps of a page that is not a run. Their `at` is the page's URL state. */
interface PresentedPageKeySteps {
  readonly keySteps: readonly ScenarioKeyStep[]
  readonly currentIndex: number
  /** Opens a key step. Called when the user clicks its dot in the footer. */
  onSelect(index: number): void
}

interface PresentedStop {
  /** The topic line, as "Section · Stop title". */
  readonly topic: string | undefined
  /** Undefined if the stop is a run, whose key steps are in its scenario. */
  readonly page: PresentedPageKeySteps | undefined
}

/** The stop of a lecture that is on screen. The lecture sets both fields, and clears them when the user leaves it. */
export const usePresentedStop = create<PresentedStop>()(() => ({ topic: undefined, page: undefined }))
