import type { ReactNode } from 'react'
import type { LectureStop } from '../../../engine/lecture/lecture.ts'
import { findStepNumbersOfKeySteps } from '../../../engine/record/keySteps.ts'
import { findById } from '../../../engine/text/collections.ts'
import type { LabThumbnail } from '../../../labs/lab.ts'
import { findLabById } from '../../../labs/registry.ts'
import { RUN_THUMBNAIL_SIZE } from '../../home/thumbnailData.ts'
import { recordLectureStop } from './recordLectureStop.ts'

const thumbnailLoaders = import.meta.glob<LabThumbnail>('../../../labs/*/*Thumbnail.tsx', { import: 'default' })

export interface FigureOfLectureStop extends Pick<LectureStop, 'scenario' | 'page'> {
  readonly at: string
}

/** Draws a stop's run or page at one key step. After `signal` aborts, the promise may never settle. */
export async function drawLectureStopThumbnail(stop: FigureOfLectureStop, signal: AbortSignal): Promise<ReactNode> {
  if (stop.scenario === undefined) {
    const [lab, id] = stop.page?.split('/') ?? []
    const draw = await findById((await findLabById(lab)?.loadContents())?.pages, id)?.loadThumbnail?.()
    return draw?.(stop.at, RUN_THUMBNAIL_SIZE)
  }
  const { scenario, recording } = await recordLectureStop(stop.scenario, signal)
  const load = Object.entries(thumbnailLoaders).find(([path]) => path.includes(`/${scenario.lab}/`))?.[1]
  if (load === undefined) return undefined
  const { Drawing } = await load()
  const step =
    findStepNumbersOfKeySteps(recording, [{ at: stop.at, claim: '', check: [] }], true)[0] ?? recording.length
  return <Drawing frame={recording.frame(step)} config={scenario.config} {...RUN_THUMBNAIL_SIZE} />
}
