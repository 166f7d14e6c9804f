import type { LabLessons } from '../../labs/lesson.ts'
import { findCourseTopicOfScenario, formatTopicPath } from '../../labs/topics.ts'
import { hasEditedCode } from '../../narration/story/editDescription.ts'
import { getCachedBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { builtInScenarioNameOf, type RunWithoutCursor } from '../../store/session/openRun.ts'
import { TopicLink } from '../../ui/page/TopicLink.tsx'
import styles from './TopicBreadcrumb.module.css'

/** The line above the narration, such as "Chord · Finger tables". */
export function TopicBreadcrumb({ opened, lessons }: { opened: RunWithoutCursor; lessons: LabLessons | undefined }) {
  const lectureTopic = useCurrentLectureStopStore((stop) => stop.topic)
  if (lectureTopic !== undefined)
    return (
      <p className={styles.topic} data-topic-line>
        {lectureTopic}
      </p>
    )
  const { title } = opened.scenario
  const name = findLessonName(opened)
  const lesson = name === undefined ? undefined : lessons?.byScenario[name]
  const topic = findCourseTopicOfScenario(opened.scenario, name)
  const subject = lesson?.subject ?? title
  return (
    <p className={styles.topic} data-topic-line>
      {topic && <TopicLink title={topic.title} path={formatTopicPath(topic)} />}
      {subject && <bdi> · {subject}</bdi>}
    </p>
  )
}

/** Returns the name of the built-in scenario that the run is based on, unless the user has edited its code. */
function findLessonName(opened: RunWithoutCursor): string | undefined {
  const name = builtInScenarioNameOf(opened)
  const original = getCachedBuiltInScenario(name)
  const { protocol, scenario } = opened
  return original?.lab === scenario.lab && hasEditedCode(protocol, scenario, original) ? undefined : name
}
