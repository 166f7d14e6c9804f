import pictures from 'virtual:home-pictures'
import outlines from 'virtual:lecture-outlines'
import { Check, ChevronDown, Play, Printer } from 'lucide-react'
import { useState } from 'react'
import { distinctItems, findById } from '../../engine/text/collections.ts'
import type { CourseTopic } from '../../labs/catalog.ts'
import { formatTopicPath } from '../../labs/topics.ts'
import { computeLectureStudyStatus, type LectureStudyStatus } from '../home/lectureStudyStatus.ts'
import { PrerenderedSvg } from '../home/PrerenderedSvg.tsx'
import { TOPIC_THUMBNAIL_SIZE } from '../home/thumbnailData.ts'
import { useStudyProgress } from '../progress/studyProgress.ts'
import guide from './GuidePage.module.css'
import styles from './TopicPage.module.css'

type Stops = LectureStudyStatus['stops']

/** The topic's chapter, with the student's progress in each section. */
export function LearnPart({ topic }: { topic: CourseTopic }) {
  const progress = useStudyProgress()
  const [isExpanded, setExpanded] = useState(false)
  const chapter = findById(outlines, topic.chapter?.id)
  if (chapter === undefined) return null
  const { stops, current, action, url } = computeLectureStudyStatus(chapter, progress)
  const labels = {
    Start: 'Start the chapter',
    Continue: `Continue: ${stops[current]?.title}`,
    Review: 'Review the chapter',
  }
  return (
    <section className={`${guide.panel} ${styles.learn}`} aria-label="Learn">
      <h2>Learn</h2>
      <p>
        Follow the chapter: {stops.length} steps, about {chapter.minutes} minutes.
      </p>
      <PrerenderedSvg size={TOPIC_THUMBNAIL_SIZE} markup={pictures.covers[topic.id] ?? ''} />
      <ProgressTicks stops={stops} />
      <ol className={styles.sections} data-expanded={isExpanded}>
        {distinctItems(stops.map(({ section }) => section)).map((title, i) => {
          const own = stops.filter(({ section }) => section === title)
          const next = own.find(({ isFinished }) => !isFinished)
          return (
            <li key={title}>
              <a
                className={guide.row}
                href={`#/${chapter.id}/study/${(next ?? own[0])?.id}`}
                aria-current={action === 'Continue' && title === stops[current]?.section ? 'step' : undefined}
              >
                {next ? <small>{i + 1}</small> : <Check size={16} />}
                <span className={guide.label}>{title}</span>
                <ProgressTicks stops={own} />
              </a>
            </li>
          )
        })}
      </ol>
      <a className={guide.primary} href={url} data-study={chapter.id}>
        <Play size={13} fill="currentColor" />
        {labels[action]}
      </a>
      <div className={styles.links}>
        <button type="button" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          All sections
          <ChevronDown size={16} />
        </button>
        <a href={`#${formatTopicPath(topic)}/summary`}>
          <Printer size={16} />
          One-page summary
        </a>
      </div>
    </section>
  )
}

function ProgressTicks({ stops }: { stops: Stops }) {
  const finished = stops.filter(({ isFinished }) => isFinished)
  return (
    <span className={styles.ticks} role="img" aria-label={`${finished.length} of ${stops.length} steps finished`}>
      {stops.map(({ id, isFinished }) => (
        <i key={id} data-filled={isFinished} />
      ))}
    </span>
  )
}
