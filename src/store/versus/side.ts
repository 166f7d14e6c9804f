import { createContext } from 'react'

export const SIDES = ['A', 'B'] as const
export type SideName = (typeof SIDES)[number]

/**
 * The side of a comparison that a stage is rendered on. A stage that keeps state outside the session keeps it
 * separately for each side.
 */
export const OnSide = createContext<SideName | undefined>(undefined)

/** The URL segment of the comparison page, which every lab has. */
export const VERSUS = 'versus'

/** Opens the page that compares the current run with the run that it was derived from. */
export function compareIn(lab: string): void {
  location.hash = `/${lab}/${VERSUS}`
}
