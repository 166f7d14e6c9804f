import pictures from 'virtual:lecture-pictures'
import { Play, Search } from 'lucide-react'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import { useTimelineKeyboardShortcuts } from '../../ui/page/useTimelineKeyboardShortcuts.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import { useDialogs } from '../dialogs/dialogStore.ts'
import { LECTURE_ITEM_THUMBNAIL_SIZE } from '../home/thumbnailData.ts'
import styles from './LecturePage.module.css'
import { useLecture } from './lectureStore.ts'
import { formatLectureItemPath, type LectureItemSpec, lectures } from './lectures.ts'
import { startLectureAt } from './startLectureAt.ts'

/**
 * The overview page of a lecture. It lists the lecture's runs and pages in slide order and highlights the current one.
 */
export function LecturePage({ id }: { id: string }) {
  const lecture = lectures.find((lecture) => lecture.id === id) ?? lectures[0]
  const stops = lecture?.stops ?? []
  const activeLecture = useLecture()
  const currentStop = activeLecture.lecture === id ? (stops[activeLecture.at] ?? stops[0]) : stops[0]
  const startAt = (stop: LectureItemSpec | undefined) => void (lecture && stop && startLectureAt(lecture, stop))
  useTimelineKeyboardShortcuts({ forward: () => startAt(currentStop) })
  if (lecture === undefined) return null
  const currentIndex = stops.indexOf(currentStop as LectureItemSpec)
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-lecture={id}>
      <SharedSvgDefs />
      <section className={styles.opening}>
        <p>
          {lecture.title}: {lecture.about}
        </p>
        <h1>{currentStop?.question}</h1>
        <p>
          <button type="button" className={styles.start} onClick={() => startAt(currentStop)}>
            <Play size={16} fill="currentColor" aria-hidden="true" />
            {currentIndex === 0 ? 'Start' : 'Continue'}
          </button>
          {currentStop !== stops[0] && (
            <button type="button" className={styles.again} onClick={() => startAt(stops[0])}>
              Start from the beginning
            </button>
          )}
          {currentStop?.slides && <span className={styles.slides}>{currentStop.slides}</span>}
        </p>
        <button type="button" className={styles.find} onClick={() => useDialogs.getState().show('palette')}>
          <Search size={16} aria-hidden="true" />
          Search topics or slides
          <kbd>/</kbd>
        </button>
        <button type="button" className={styles.again} onClick={() => useDialogs.getState().show(`slides:${id}`)}>
          Export as PowerPoint…
        </button>
      </section>
      <ol className={styles.sections} aria-label={`Contents of ${lecture.title}`}>
        {stops.map((stop, i) => (
          <li
            key={`${stop.rows.join()} ${stop.question}`}
            data-tense={i < currentIndex ? 'past' : i === currentIndex ? 'now' : 'future'}
          >
            <StopCard stop={stop} isNow={i === currentIndex} onOpen={() => startAt(stop)} />
          </li>
        ))}
      </ol>
    </main>
  )
}

function StopCard({ stop, isNow, onOpen }: { stop: LectureItemSpec; isNow: boolean; onOpen: () => void }) {
  const { chapter, slides, question } = stop
  const picture = pictures[formatLectureItemPath(stop)]
  const { width, height } = LECTURE_ITEM_THUMBNAIL_SIZE
  const card = (
    <>
      <span className={styles.head}>
        {chapter && <b>{chapter}</b>} {slides}
      </span>
      <span className={styles.frame}>
        {picture ? (
          <svg
            viewBox={`0 0 ${width} ${height}`}
            aria-hidden="true"
            // biome-ignore lint/security/noDangerouslySetInnerHtml: the build generates this markup, and it contains no user input
            dangerouslySetInnerHTML={{ __html: picture.svg }}
          />
        ) : (
          <span>Interactive page</span>
        )}
      </span>
      <span className={styles.dots} aria-hidden="true">
        {Array.from({ length: picture?.beats || 1 }, (_, i) => (
          <i key={i} />
        ))}
      </span>
      <span className={styles.question}>
        {question} {picture && <small>{formatCountWithSeparators(picture.beats, 'key step')}</small>}
      </span>
    </>
  )
  return (
    <button type="button" className={styles.stop} aria-current={isNow ? 'step' : undefined} onClick={onOpen}>
      {card}
    </button>
  )
}
