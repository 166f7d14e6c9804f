import pictures from 'virtual:lecture-pictures'
import type { ReactNode } from 'react'
import type { LectureStop } from '../../engine/lecture/lecture.ts'
import { formatPageThumbnailPath, LECTURE_ITEM_THUMBNAIL_SIZE } from '../home/thumbnailData.ts'

/** A small picture of a stop's run or page, or `fallback` if there is none. */
export function StopThumbnail({ stop, fallback }: { stop: LectureStop; fallback: ReactNode }) {
  const svg = findThumbnailOfStop(stop)
  if (svg === undefined) return fallback
  const { width, height } = LECTURE_ITEM_THUMBNAIL_SIZE
  return (
    <svg
      viewBox={`0 0 ${width} ${height}`}
      aria-hidden="true"
      // biome-ignore lint/security/noDangerouslySetInnerHtml: the build generates this markup, and it contains no user input
      dangerouslySetInnerHTML={{ __html: svg }}
    />
  )
}

/**
 * The build draws thumbnails only for built-in scenarios and pages. An embedded scenario uses the thumbnail of its
 * original, or of another run of its lab.
 */
function findThumbnailOfStop({ scenario, page, beats }: LectureStop): string | undefined {
  const paths = Object.keys(pictures)
  const findRun = (name: string | undefined) => paths.find((candidate) => candidate.split('/')[2] === name)
  const path =
    typeof scenario === 'object'
      ? (findRun(scenario.basedOn) ??
        paths.find((candidate) => candidate.startsWith(`/${scenario.lab}/${scenario.lab}-`)))
      : page === undefined
        ? findRun(scenario)
        : (paths.find((candidate) => candidate === formatPageThumbnailPath(page, beats)) ??
          paths.find((candidate) => candidate.startsWith(`/${page}/`)))
  return path === undefined ? undefined : pictures[path]?.svg
}
