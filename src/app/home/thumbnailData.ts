import type { LabPageKeyStep } from '../../labs/lab.ts'

/** The data that the build computes for the home page. */
export interface HomeThumbnails {
  /** The content of each core topic's SVG, by topic id. */
  readonly covers: Readonly<Record<string, string>>
  /** The number of steps in the run that the Start button opens. */
  readonly startSteps: number
}

export const TOPIC_THUMBNAIL_SIZE = { width: 210, height: 128 } as const

/** The thumbnail and the number of key steps of one run or page in a lecture, computed at build time. */
export interface LectureItemThumbnail {
  /** The inner markup of the SVG element. */
  readonly svg: string
  readonly beats: number
  /** The key steps, if the lecture item is a page. Absent for a run, because a run's key steps are in its scenario. */
  readonly pageKeySteps?: readonly LabPageKeyStep[]
}

/** The size at which thumbnails are rendered, large enough for a lab's shapes. The page scales them down. */
export const LECTURE_ITEM_THUMBNAIL_SIZE = { width: 300, height: 150 } as const
