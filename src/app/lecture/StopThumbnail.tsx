import homePictures from 'virtual:home-pictures'
import pictures from 'virtual:lecture-pictures'
import { CircleHelp, PencilLine, Play, Text } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { isLiveSystemPage, type LectureStop } from '../../engine/lecture/lecture.ts'
import { isQuestionKind } from '../../engine/lecture/lectureKeyStep.ts'
import { findCourseTopic } from '../../labs/topics.ts'
import { SvgGroupWithHiddenText } from '../../ui/stage/ThumbnailParts.tsx'
import { PrerenderedSvg } from '../home/PrerenderedSvg.tsx'
import { formatUrlPathAtMiddleKeyStep, RUN_THUMBNAIL_SIZE, TOPIC_THUMBNAIL_SIZE } from '../home/thumbnailData.ts'
import { PdfPageThumbnail } from '../pdf/PdfPageThumbnail.tsx'
import { ErrorBoundary } from '../shell/ErrorBoundary.tsx'
import type { FigureOfLectureStop } from './preview/drawStopThumbnail.tsx'
import styles from './StopThumbnail.module.css'

/** A small picture of a stop: its figure, its image, or an icon for its kind. */
export function LectureStopThumbnail({ stop }: { stop: LectureStop }) {
  switch (stop.kind) {
    case 'run':
      return <FigureThumbnail stop={stop} />
    case 'page': {
      // The thumbnail of an exercise page draws the solution.
      const revealsAnswer = stop.page.endsWith('exercise') && stop.beats.some(({ kind }) => isQuestionKind(kind))
      return revealsAnswer ? <CircleHelp className={styles.icon} /> : <FigureThumbnail stop={stop} />
    }
    case 'text': {
      const image = stop.beats.find(({ body }) => body?.image)?.body?.image
      if (image) return <img className={styles.image} src={image.src} alt="" />
      const Icon = stop.beats.some(({ kind }) => isQuestionKind(kind)) ? CircleHelp : Text
      return <Icon className={styles.icon} />
    }
    case 'practice':
      return <PencilLine className={styles.icon} />
    case 'pdf':
      return <PdfPageThumbnail pdf={stop.pdf} />
  }
}

function FigureThumbnail({ stop: { scenario, page, beats } }: { stop: LectureStop }) {
  const [lab = '', id] = page?.split('/') ?? []
  // The figure of a live system keeps changing, so its stop gets the picture of its topic.
  const cover = isLiveSystemPage(id) && homePictures.covers[findCourseTopic(lab, id)?.id ?? '']
  if (cover) return <PrerenderedSvg markup={cover} size={TOPIC_THUMBNAIL_SIZE} />
  const path = page
    ? formatUrlPathAtMiddleKeyStep(page, beats)
    : Object.keys(pictures).find((candidate) => candidate.split('/')[2] === scenario)
  const prerendered = pictures[path ?? '']
  if (prerendered) return <PrerenderedSvg markup={prerendered} />
  return <DrawnThumbnail scenario={scenario} page={page} at={beats[beats.length >> 1]?.at ?? ''} />
}

/** A lecture can have 1,000 stops, so they are simulated one at a time. */
let thumbnailQueue: Promise<unknown> = Promise.resolve()

/** The build draws only the stops of the built-in lectures. Any other stop is run and drawn here. */
function DrawnThumbnail({ scenario, page, at }: FigureOfLectureStop) {
  const [drawing, setDrawing] = useState<ReactNode>()
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    thumbnailQueue = thumbnailQueue
      .then(() => import('./preview/drawStopThumbnail.tsx'))
      .then(
        ({ drawLectureStopThumbnail }) => !signal.aborted && drawLectureStopThumbnail({ scenario, page, at }, signal),
      )
      // A stop that cannot run gets the icon. The reason is reported when the stop is opened.
      .catch(() => undefined)
      .then((drawn) => signal.aborted || setDrawing(drawn))
    return () => controller.abort()
  }, [scenario, page, at])
  const icon = <Play className={styles.icon} />
  if (!drawing) return icon
  return (
    <ErrorBoundary fallback={icon}>
      <svg viewBox={`0 0 ${RUN_THUMBNAIL_SIZE.width} ${RUN_THUMBNAIL_SIZE.height}`} aria-hidden="true" data-drawn>
        <SvgGroupWithHiddenText>{drawing}</SvgGroupWithHiddenText>
      </svg>
    </ErrorBoundary>
  )
}
