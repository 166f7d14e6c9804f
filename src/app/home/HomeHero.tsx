import pictures from 'virtual:home-pictures'
import { Play } from 'lucide-react'
import { useMemo } from 'react'
import { useTimelineKeyboardShortcuts } from '../../ui/page/useTimelineKeyboardShortcuts.ts'
import { AssignmentLinks } from './AssignmentLinks.tsx'
import styles from './HomePage.module.css'
import { PrerenderedSvg } from './PrerenderedSvg.tsx'
import type { StudySuggestion } from './studySuggestion.ts'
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

/** The top of the home page, with its one primary action. The → key does the same as the button. */
export function HomeHero({ isFirstVisit, next }: { isFirstVisit: boolean; next: StudySuggestion }) {
  const { url, label, caption, title } = isFirstVisit ? FIRST_VISIT : next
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
        <AssignmentLinks />
      </div>
      <PrerenderedSvg size={HERO_FIGURE_SIZE} markup={pictures.covers[isFirstVisit ? 'join' : 'lookup'] ?? ''} />
    </section>
  )
}
