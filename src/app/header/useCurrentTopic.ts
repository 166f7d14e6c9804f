import { findTopic, findTopicOfScenario, type Topic } from '../../labs/topics.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import type { PageRoute } from '../../store/view.ts'

/** Returns the topic of the run or lab page that is shown. Returns undefined outside a lab. */
export function useCurrentTopic(lab: string | undefined, page: PageRoute | undefined): Topic | undefined {
  const topicOfRun = useSession(
    ({ opened }) => opened && findTopicOfScenario(opened.scenario, builtInScenarioNameOf(opened)),
  )
  if (lab === undefined) return undefined
  if (page?.kind === 'lab') return findTopic(lab, page.id)
  return topicOfRun?.lab === lab ? topicOfRun : findTopic(lab)
}
