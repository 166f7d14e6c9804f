import { type CourseTopic, findCourseTopic, findCourseTopicOfScenario } from '../../labs/topics.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'

/** Returns the topic of the run or lab page that is shown. Returns undefined outside a lab. */
export function useCurrentTopic(): CourseTopic | undefined {
  const page = useView((view) => view.page)
  const topicOfRun = useSession(
    ({ opened }) => opened && findCourseTopicOfScenario(opened.scenario, builtInScenarioNameOf(opened)),
  )
  if (page === undefined) return topicOfRun
  return page.kind === 'lab' ? findCourseTopic(page.lab, page.id) : undefined
}
