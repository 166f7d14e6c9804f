import { LECTURE_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import { isBlankScenarioName } from '../../../narration/story/finishedRun.ts'
import { builtInScenarioNameOf, type LoadedRun, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { describeUserAction } from '../../../ui/timeline/actionText.ts'
import { readSystemOfRun } from './draftSystems.ts'

const MAX_LISTED_ACTIONS = 2

/** Returns the title for a stop of the run on screen. A scenario's title names changed settings, but no actions. */
export async function describeRunForStop(run: LoadedRun): Promise<string> {
  const scenario = scenarioOfCurrentBranch(run)
  const system = isBlankScenarioName(builtInScenarioNameOf(run)) ? await readSystemOfRun(scenario) : undefined
  const subject = system?.label ?? scenario.title
  const actions = scenario.actions.filter(({ at_step }) => at_step !== undefined)
  if (run.branch === 0 || actions.length === 0) return subject
  const change =
    actions.length > MAX_LISTED_ACTIONS
      ? formatCount(actions.length, 'action')
      : actions.map((action) => describeUserAction(action, run.protocol, run.recording)).join(' and ')
  const title = system || subject.includes('“') ? `${subject}: ${change}` : `${capitalize(change)} in “${subject}”`
  return title.slice(0, LECTURE_LIMITS.title)
}
