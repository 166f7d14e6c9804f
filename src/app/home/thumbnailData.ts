import type { LectureDocument, LectureSection, LectureStop } from '../../engine/lecture/lecture.ts'

/**
 * The sections and stops of a built-in lecture, without the key steps. The build copies them from the lecture's file.
 */
export interface LectureOutline extends Omit<LectureDocument, 'sections'> {
  /** The estimated time that a student needs. */
  readonly minutes: number
  /** The number of screens without the extended and optional stops. */
  readonly coreScreenCount: number
  readonly sections: readonly (Omit<LectureSection, 'stops'> & {
    readonly stops: readonly Omit<LectureStop, 'beats' | 'kind'>[]
  })[]
}

/** The data that the build computes for the home page. */
export interface HomeThumbnails {
  /** The content of each core topic's SVG by topic id, and of the figures `join` and `lookup` at the top. */
  readonly covers: Readonly<Record<string, string>>
}

export const TOPIC_THUMBNAIL_SIZE = { width: 210, height: 128 } as const
export const LESSON_THUMBNAIL_SIZE = { width: 264, height: 195 } as const
export const HERO_FIGURE_SIZE = { width: 368, height: 368 } as const

/** The SVG markup of the thumbnails of runs and pages, keyed by URL path. The build draws them. */
export type ThumbnailsByPath = Readonly<Record<string, string>>

/** For a lecture stop that shows a lab page, returns the URL path of its thumbnail: the page at its middle key step. */
export function formatUrlPathAtMiddleKeyStep(page: string, keySteps: readonly { readonly at?: string }[] = []): string {
  return `/${page}/${keySteps[keySteps.length >> 1]?.at ?? ''}`
}

/** The size at which thumbnails are rendered, large enough for a lab's shapes. The page scales them down. */
export const RUN_THUMBNAIL_SIZE = { width: 300, height: 150 } as const
