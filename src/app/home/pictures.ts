import type { PageBeat } from '../../labs/lab.ts'

/** The data that the build computes for the home page. */
export interface HomePictures {
  /** The content of each core topic's SVG, by topic id. */
  readonly covers: Readonly<Record<string, string>>
  /** The number of steps in the run that the Start button opens. */
  readonly startSteps: number
}

export const COVER_SIZE = { width: 210, height: 128 } as const

/** What the build knows of a stop of a lecture. */
export interface StopPicture {
  /** What is inside its SVG. */
  readonly svg: string
  readonly beats: number
  /** Those of a page; a run has its own. */
  readonly ofPage?: readonly PageBeat[]
}

/** The size that they are drawn in, which the shapes of a lab need; the page shows them smaller. */
export const STOP_PICTURE = { width: 300, height: 150 } as const
