import pictures from 'virtual:home-pictures'
import lectures from 'virtual:lecture-outlines'
import { Play } from 'lucide-react'
import { findById } from '../../engine/text/collections.ts'
import { EXERCISE_PAGES } from '../../labs/exercisePages.ts'
import { COURSE_TOPICS } from '../../labs/topics.ts'
import { userManualUrl } from '../../ui/manualUrl.ts'
import { useTimelineKeyboardShortcuts } from '../../ui/page/useTimelineKeyboardShortcuts.ts'
import { SharedSvgDefs } from '../../ui/stage/SharedSvgDefs.tsx'
import styles from './HomePage.module.css'
import { START_BUTTON_SCENARIO_NAME, TOPIC_CARDS, TOPIC_SUBTITLES } from './homeContent.ts'
import { LearningActivityLinks } from './LearningActivityLinks.tsx'
import { LectureCard } from './LectureCard.tsx'
import { TopicCard } from './TopicCard.tsx'

const START_URL = `#/chord/${START_BUTTON_SCENARIO_NAME}/0`

/** On the home page, the → key opens the same run as the Start button. */
const STEP_HANDLERS = {
  forward: () => {
    location.hash = START_URL
  },
}

/** The home page. It links to an introductory run, the two lectures, the core topics and all other content. */
export function HomePage() {
  useTimelineKeyboardShortcuts(STEP_HANDLERS)
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-home>
      <SharedSvgDefs />
      <section className={styles.top}>
        <div className={styles.hero}>
          <h1>
            Step through distributed systems in your browser, <span>one message at a time.</span>
          </h1>
          <div className={styles.startRow}>
            <a className={styles.start} href={START_URL}>
              <Play size={16} fill="currentColor" />
              <span>
                Start with <code>join(50)</code>
              </span>
            </a>
            <p>Node 50 joins a Chord ring in {pictures.startSteps} steps.</p>
          </div>
        </div>
        {lectures.map((lecture) => (
          <LectureCard key={lecture.id} lecture={lecture} />
        ))}
      </section>
      <section className={styles.core}>
        <h2>Core topics</h2>
        <p className={styles.manual}>
          New here? Follow the <a href={userManualUrl('tutorial')}>tutorial</a> or read the{' '}
          <a href={userManualUrl()}>manual</a>.
        </p>
        <ul>
          {Object.entries(TOPIC_CARDS).map(([id, text]) => {
            const topic = findById(COURSE_TOPICS, id)
            return topic && <TopicCard key={id} topic={topic} text={text} cover={pictures.covers[id] ?? ''} />
          })}
        </ul>
      </section>
      <section className={`${styles.strip} ${styles.exercises}`}>
        <h2>Enter your own exercise</h2>
        <ul>
          {EXERCISE_PAGES.map(({ subject, lab, page }) => (
            <li key={subject}>
              <a href={`#/${lab}/${page}`} data-exercise={`${lab}/${page}`}>
                {subject}
              </a>
            </li>
          ))}
        </ul>
      </section>
      <section className={`${styles.strip} ${styles.moreTopics}`}>
        <h2>More topics</h2>
        <ul>
          {COURSE_TOPICS.filter(({ isCore }) => !isCore).map(({ id, title, path }) => (
            <li key={id}>
              <a href={`#${path}`} data-topic={id}>
                <b>{title}</b>
                <small>{TOPIC_SUBTITLES[id]}</small>
              </a>
            </li>
          ))}
        </ul>
      </section>
      <section className={styles.strip}>
        <h2>Make it yours</h2>
        <ul>
          <LearningActivityLinks />
        </ul>
      </section>
    </main>
  )
}
