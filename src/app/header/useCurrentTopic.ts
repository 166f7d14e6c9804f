import { findById } from '../../engine/text/collections.ts'
import { COURSE_TOPICS, type CourseTopic } from '../../labs/catalog.ts'
import { findCourseTopic, findCourseTopicOfScenario } from '../../labs/topics.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'

/** Returns the topic of the run or page that is shown, if it has one. */
export function useCurrentTopic(): CourseTopic | undefined {
  const page = useView((view) => view.page)
  const topicOfRun = useSession(
    ({ opened }) => opened && findCourseTopicOfScenario(opened.scenario, builtInScenarioNameOf(opened)),
  )
  if (page === undefined) return topicOfRun
  if (page.kind === 'topic') return findById(COURSE_TOPICS, page.id)
  return page.kind === 'lab' ? findCourseTopic(page.lab, page.id) : undefined
}

/** Returns the title of a lab, or of its topic HDFS, which students do not know as a part of the MapReduce lab. */
export function useLabTitle(lab: { readonly title: string } | undefined): string | undefined {
  const topic = useCurrentTopic()
  return (topic?.id === 'hdfs' ? topic : lab)?.title
}
