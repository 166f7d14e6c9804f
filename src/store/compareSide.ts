import { createContext } from 'react'

export const COMPARED_RUN_NAMES = ['A', 'B'] as const
export type ComparedRunName = (typeof COMPARED_RUN_NAMES)[number]

/**
 * The side of a comparison that a stage is rendered on. A stage that keeps state outside the session keeps it
 * separately for each side.
 */
export const ComparedRunNameContext = createContext<ComparedRunName | undefined>(undefined)

/** The URL segment of the comparison page, which every lab has. */
export const COMPARISON_PAGE_ID = 'versus'

/** Opens the page that compares the current run with the run that it was derived from. */
export function openComparisonPage(lab: string): void {
  location.hash = `/${lab}/${COMPARISON_PAGE_ID}`
}
