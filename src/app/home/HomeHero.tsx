import pictures from 'virtual:home-pictures'
import { Play } from 'lucide-react'
import { useMemo } from 'react'
import { findTopicOfChapter } from '../../labs/topics.ts'
import { useTimelineKeyboardShortcuts } from '../../ui/page/useTimelineKeyboardShortcuts.ts'
import styles from './HomePage.module.css'
import type { LectureStudyStatus } from './lectureStudyStatus.ts'
import { PrerenderedSvg } from './PrerenderedSvg.tsx'
import { HERO_FIGURE_SIZE } from './thumbnailData.ts'

const FIRST_VISIT = {
  url: '#/chord/chord-join-50/0',
  label: (
    <>
      Start with <code>join(50)</code>
    </>
  ),
  caption: 'First lesson',
  title: 'Node 50 joins a Chord ring',
}

const ALL_FINISHED = {
  url: '#/practice',
  label: 'Practice for the exam',
  caption: 'You have finished every chapter',
  title: 'Solve problems with new numbers',
}

function describeNextStop({ lecture, stops, current, action, url }: LectureStudyStatus) {
  const name = findTopicOfChapter(lecture.id)?.title ?? lecture.title
  const isStarted = action === 'Continue'
  return {
    url,
    label: isStarted ? `Continue: ${name}, ${current + 1} of ${stops.length}` : `Next chapter: ${name}`,
    caption: isStarted ? 'Next step' : 'First step',
    title: stops[current]?.title,
  }
}

/** The top of the home page, with its one primary action. The → key does the same as the button. */
export function HomeHero({ isFirstVisit, next }: { isFirstVisit: boolean; next: LectureStudyStatus | undefined }) {
  const { url, label, caption, title } = isFirstVisit ? FIRST_VISIT : next ? describeNextStop(next) : ALL_FINISHED
  useTimelineKeyboardShortcuts(useMemo(() => ({ forward: () => location.assign(url) }), [url]))
  return (
    <section className={styles.hero}>
      <div>
        <h1>
          Step through distributed systems, <span>one message at a time.</span>
        </h1>
        <p className={styles.about}>
          Interactive lessons for a course on distributed systems. Crash a node or drop a message, and see what happens
          and why.
        </p>
        <div className={styles.start}>
          <a href={url} data-primary-action>
            <Play size={14} fill="currentColor" />
            <span>{label}</span>
          </a>
          <p>
            {caption} <b>{title}</b>
          </p>
        </div>
      </div>
      <PrerenderedSvg size={HERO_FIGURE_SIZE} markup={pictures.covers[isFirstVisit ? 'join' : 'lookup'] ?? ''} />
    </section>
  )
}
