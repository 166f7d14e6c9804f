import pictures from 'virtual:lecture-pictures'
import type { ReactNode } from 'react'
import type { LectureStop } from '../../engine/lecture/lecture.ts'
import { PrerenderedSvg } from '../home/PrerenderedSvg.tsx'
import { formatUrlPathAtMiddleKeyStep } from '../home/thumbnailData.ts'

/** A small picture of a stop's run or page, or `fallback` if there is none. */
export function LectureStopThumbnail({ stop, fallback }: { stop: LectureStop; fallback: ReactNode }) {
  const svg = findThumbnailOfStop(stop)
  return svg === undefined ? fallback : <PrerenderedSvg markup={svg} />
}

/**
 * The build draws thumbnails only for built-in scenarios and pages. A scenario that is embedded in the lecture file
 * uses the thumbnail of the built-in scenario that it is based on, or else of another run in the same lab.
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
        : (paths.find((candidate) => candidate === formatUrlPathAtMiddleKeyStep(page, beats)) ??
          paths.find((candidate) => candidate.startsWith(`/${page}/`)))
  return path === undefined ? undefined : pictures[path]
}
