import pictures from 'virtual:home-pictures'
import { Check, ChevronDown, ChevronUp, Play, Plus } from 'lucide-react'
import { useState } from 'react'
import type { CourseTopic } from '../../labs/catalog.ts'
import { formatTopicPath } from '../../labs/topics.ts'
import { FinishedLessonTick } from '../progress/FinishedLessonTick.tsx'
import styles from './HomeCards.module.css'
import type { LectureStudyStatus } from './lectureStudyStatus.ts'
import { PrerenderedSvg } from './PrerenderedSvg.tsx'
import { StudyProgressBar } from './StudyProgressBar.tsx'
import { TOPIC_THUMBNAIL_SIZE } from './thumbnailData.ts'

/** This many stops fit beside the card. */
const LISTED_STOPS = 7

interface Props {
  readonly topic: CourseTopic
  /** Undefined if the topic has no chapter. */
  readonly status: LectureStudyStatus | undefined
  /** The card of the current chapter is wide and lists the stops. */
  readonly isCurrent: boolean
}

/** A core topic on the home page: the card opens the topic's page, and its links lead to the chapter and a few lessons. */
export function ChapterCard({ topic, status, isCurrent }: Props) {
  return (
    <li className={`${styles.card} ${isCurrent ? styles.wide : ''}`} data-topic-card={topic.id}>
      <div className={styles.chapter}>
        <div className={styles.art}>
          <PrerenderedSvg size={TOPIC_THUMBNAIL_SIZE} markup={pictures.covers[topic.id] ?? ''} />
        </div>
        <div className={styles.body}>
          <div className={styles.heading}>
            <h3>
              <a className={styles.cardLink} href={`#${formatTopicPath(topic)}`} data-topic={topic.id}>
                {topic.title}
              </a>
            </h3>
            <a className={styles.build} href={`#/${topic.lab}/${topic.build}`} data-build={topic.id}>
              <Plus size={14} />
              Build your own
              <span className="visually-hidden">: {topic.title}</span>
            </a>
          </div>
          <p>{topic.description}</p>
          {status && (
            <StudyProgressBar
              status={status}
              title={topic.title}
              unit="Step"
              segments={status.stops.map(({ isFinished }) => isFinished)}
              current={status.current}
            />
          )}
        </div>
        <p className={styles.lessons}>
          {Object.entries(topic.highlights ?? {}).map(([name, title]) => (
            <a key={name} href={`#/${topic.lab}/${name}`}>
              {title}
              <FinishedLessonTick name={name} />
            </a>
          ))}
        </p>
      </div>
      {isCurrent && status && <StopList title={topic.title} status={status} />}
    </li>
  )
}

/** The stops around the current stop. A button shows all stops. */
function StopList({ title, status: { lecture, stops, current } }: { title: string; status: LectureStudyStatus }) {
  const [isExpanded, setExpanded] = useState(false)
  const first = Math.min(Math.max(0, current - (LISTED_STOPS >> 1)), stops.length - LISTED_STOPS)
  const Chevron = isExpanded ? ChevronUp : ChevronDown
  return (
    <nav className={styles.stops} aria-label={`Steps of the ${title} chapter`}>
      <small>Steps in this chapter</small>
      <ol>
        {stops.map((stop, i) => (
          <li key={i} hidden={!isExpanded && (i < first || i >= first + LISTED_STOPS)}>
            <a href={`#/${lecture.id}/study/${stop.id}`} aria-current={i === current ? 'step' : undefined}>
              <small>{i + 1}</small>
              <span>{stop.title}</span>
              {stop.isFinished ? (
                <Check size={15} role="img" aria-label="finished" data-finished />
              ) : (
                i === current && <Play size={12} fill="currentColor" />
              )}
            </a>
          </li>
        ))}
      </ol>
      <button type="button" className={styles.more} aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
        {isExpanded ? 'Show fewer steps' : `Show all ${stops.length} steps`}
        <Chevron size={15} />
      </button>
    </nav>
  )
}
