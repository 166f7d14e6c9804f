import type { LectureFile } from '../../engine/lecture/lectureSchema.ts'

/** A built-in lecture without its key steps, which the build reads from the lecture's file. */
export type LectureOutline = LectureFile & { readonly id: string }

/** The data that the build computes for the home page. */
export interface HomeThumbnails {
  /** The content of each core topic's SVG, by topic id. */
  readonly covers: Readonly<Record<string, string>>
  /** The number of steps in the run that the Start button opens. */
  readonly startSteps: number
}

export const TOPIC_THUMBNAIL_SIZE = { width: 210, height: 128 } as const

/** The thumbnail of one run or page, drawn at build time. */
export interface LectureItemThumbnail {
  /** The inner markup of the SVG element. */
  readonly svg: string
}

/** Returns the URL path that the thumbnail of a lecture stop on a page shows: the page at the middle key step. */
export function formatPageThumbnailPath(page: string, keySteps: readonly { readonly at: string }[] = []): string {
  return `/${page}/${keySteps[keySteps.length >> 1]?.at ?? ''}`
}

/** The size at which thumbnails are rendered, large enough for a lab's shapes. The page scales them down. */
export const LECTURE_ITEM_THUMBNAIL_SIZE = { width: 300, height: 150 } as const
