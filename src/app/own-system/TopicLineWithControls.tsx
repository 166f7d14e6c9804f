import type { ReactElement, ReactNode } from 'react'
import type { CourseTopic } from '../../labs/catalog.ts'
import { findCourseTopicOfScenario } from '../../labs/topics.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { useView } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import type { RunPage } from '../run-page/useRunPage.ts'
import styles from './OwnSystem.module.css'
import { findSystemLessonOfRun, runOwnLessonCommand } from './ownLessons.ts'
import { SystemTabs } from './SystemTabs.tsx'
import { useIsTopicLinePlain } from './useIsTopicLinePlain.ts'

function BuilderTopicLine({ topic }: { topic: CourseTopic }): ReactElement {
  const askQuestion = (): void =>
    void import('./askAboutSystem.ts')
      .then(({ askAboutSystem }) => askAboutSystem(topic.id))
      .catch(() => showLoadErrorNotice('the problems'))
  return (
    <div className={styles.topicLine} data-own-system>
      <SystemTabs topic={topic} current="build" />
      <Button
        className={`${styles.button} ${styles.ask}`}
        aria-label="Ask a question about this"
        data-control
        onClick={askQuestion}
      >
        <span>
          Ask a question<span className={styles.optional}> about this</span>
        </span>
      </Button>
    </div>
  )
}

/** Adds "Use my numbers" to the topic line of a lesson. In Build your own, the tabs replace that line. */
export function TopicLineWithControls({ page, children }: { page: RunPage; children: ReactElement }): ReactNode {
  const { run, isOwnSystem, isLayer } = page
  const isPredicting = useView(({ revealsFuture }) => !revealsFuture)
  if (useIsTopicLinePlain() || isPredicting || isLayer) return children
  const topic = isOwnSystem ? findCourseTopicOfScenario(run.scenario, builtInScenarioNameOf(run)) : undefined
  if (topic?.build !== undefined) return <BuilderTopicLine topic={topic} />
  const lesson = findSystemLessonOfRun(run)
  if (lesson === undefined) return children
  return (
    <div className={styles.topicLine} data-own-system>
      {children}
      <Button
        className={styles.button}
        data-control
        onClick={() => runOwnLessonCommand('askForOwnNumbers', lesson, run.scenario)}
      >
        Use my numbers
      </Button>
    </div>
  )
}
