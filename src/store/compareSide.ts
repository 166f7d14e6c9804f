import { createContext } from 'react'

export const COMPARED_RUN_LETTERS = ['A', 'B'] as const
export type ComparedRunLetter = (typeof COMPARED_RUN_LETTERS)[number]

/**
 * Tells a figure which of the two compared runs it shows. Undefined outside the comparison page. A figure that has
 * state of its own uses this name to keep the state of the two runs separate.
 */
export const ComparedRunLetterContext = createContext<ComparedRunLetter | undefined>(undefined)

/** The URL segment of the comparison page, which every lab has. */
export const COMPARISON_PAGE_ID = 'versus'

/** Opens the page that compares the current run with the run that it was derived from. */
export function openComparisonPage(lab: string): void {
  location.hash = `/${lab}/${COMPARISON_PAGE_ID}`
}
