import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { upgradeScreenSuffix } from '../upgrade/upgradeScreenSuffix.ts'

/** Separates the path of a screen from the path of its run or page, if the user has changed that. */
export const CHANGED_VIEW_SEPARATOR = '/with'

/** The screen that a lecture's URL path names. docs/chapters.md lists the forms. */
export interface LectureScreenPath {
  readonly isStudying: boolean
  /** The ID of a section or stop. Undefined if the path names no screen. */
  readonly target?: string | undefined
  readonly keyStep: number
  /** Only for a screen that continues the text of its key step. */
  readonly part?: number
  readonly changedView?: string | undefined
}

const SUFFIX_WITH_ID = new RegExp(
  String.raw`^/(?:study|screen)/([a-z][a-z0-9-]*)(?:/([1-9]\d*)(?:-([1-9]\d*))?)?(?:${CHANGED_VIEW_SEPARATOR}(/.*))?$`,
)

/**
 * Reads the screen from a lecture's URL path.
 *
 * @param name the part of the path that names `lecture`, without the first slash.
 */
export function readLectureScreenPath(path: string, name: string, lecture: LectureDocument): LectureScreenPath {
  const suffix = upgradeScreenSuffix(path.slice(`/${name}`.length), name, lecture)
  const isStudying = /^\/study(?:\/|$)/.test(suffix)
  if (/^(?:\/study)?\/?$/.test(suffix)) return { isStudying, keyStep: 0 }
  // Any other suffix counts as an ID that no stop has, so that the page reports it.
  const [, target = suffix, screenNumber = '1', partNumber, changedView] = SUFFIX_WITH_ID.exec(suffix) ?? []
  const part = partNumber === undefined ? undefined : { part: Number(partNumber) - 1 }
  return { isStudying, target, keyStep: Number(screenNumber) - 1, ...part, changedView }
}
