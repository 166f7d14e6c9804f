import { findTopic, findTopicOfScenario, type Topic } from '../../labs/topics.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'

/** Returns the topic of the run or lab page that is shown. Returns undefined outside a lab. */
export function useCurrentTopic(): Topic | undefined {
  const page = useView((view) => view.page)
  const topicOfRun = useSession(
    ({ opened }) => opened && findTopicOfScenario(opened.scenario, builtInScenarioNameOf(opened)),
  )
  if (page === undefined) return topicOfRun
  return page.kind === 'lab' ? findTopic(page.lab, page.id) : undefined
}
