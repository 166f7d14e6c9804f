import { type ReactElement, useEffect, useRef } from 'react'
import type { CourseTopic } from '../../labs/catalog.ts'
import { formatTopicPath } from '../../labs/topics.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { TopicLink } from '../../ui/page/TopicLink.tsx'
import styles from './SystemTabs.module.css'
import { completeArrival, type SystemTab } from './tabArrival.ts'

const TABS: readonly (readonly [SystemTab, label: string])[] = [
  ['build', 'Build your own'],
  ['live', 'Live system'],
]

/**
 * The topic line of "Build your own" and of the live system. The tabs are a navigation and not an ARIA tab list,
 * because each is a page, and the arrow keys step through the run.
 */
export function SystemTabs({ topic, current }: { topic: CourseTopic; current: SystemTab }): ReactElement {
  const currentButton = useRef<HTMLButtonElement>(null)
  useEffect(() => completeArrival(current, currentButton.current), [current])
  const open = (tab: SystemTab): void =>
    void import('./switchSystemTab.ts')
      .then(({ switchSystemTab }) => switchSystemTab(topic, tab))
      .catch(() => showLoadErrorNotice('the other tab'))
  return (
    <div className={styles.line} data-topic-line data-system-tabs={current}>
      <span className={styles.topic}>
        <TopicLink title={topic.title} path={formatTopicPath(topic)} />
      </span>
      <nav className={styles.tabs} aria-label={`Tabs of ${topic.title}`}>
        {TABS.map(([tab, label]) => (
          <button
            key={tab}
            type="button"
            {...(tab === current ? { ref: currentButton, 'aria-current': 'page' } : { onClick: () => open(tab) })}
          >
            <span>{label}</span>
          </button>
        ))}
      </nav>
    </div>
  )
}
