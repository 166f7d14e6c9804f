import { createContext } from 'react'

export const COMPARE_SIDES = ['A', 'B'] as const
export type CompareSideName = (typeof COMPARE_SIDES)[number]

/**
 * The side of a comparison that a stage is rendered on. A stage that keeps state outside the session keeps it
 * separately for each side.
 */
export const CompareSideContext = createContext<CompareSideName | undefined>(undefined)

/** The URL segment of the comparison page, which every lab has. */
export const COMPARE_PAGE_ID = 'versus'

/** Opens the page that compares the current run with the run that it was derived from. */
export function openComparePage(lab: string): void {
  location.hash = `/${lab}/${COMPARE_PAGE_ID}`
}
