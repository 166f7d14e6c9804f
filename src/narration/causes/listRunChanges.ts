import { areEqualAsJson } from '../../engine/record/difference.ts'
import type { Step } from '../../engine/record/step.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import type { AnyProtocol, FinishedRun, RunChange } from '../story/labStory.ts'
import { distinguishChangeNames, nameActionAsChange, nameSettingsAsChange } from './changeNames.ts'
import { FAULT_ACTIONS } from './faultActions.ts'
import { withoutSettings } from './removeChanges.ts'

/** Lists everything that may have caused a run's outcome: the user's actions and settings, then the lesson's faults. */
export function listRunChanges(protocol: AnyProtocol, run: FinishedRun): RunChange[] {
  const userSteps = new Set(run.changes.map(({ step }) => step.action))
  const firstSteps = new Map<number, Step>()
  for (const step of run.recording.steps) {
    if (step.action !== undefined && !firstSteps.has(step.action)) firstSteps.set(step.action, step)
  }
  // A counterexample spells out its order of events. A single step of that order is not a change.
  const isCounterexample = !run.builtIn && run.scenario.expect.some(({ outcome }) => outcome === 'violated')
  const tested = [...firstSteps].flatMap(([actionIndex, step]): RunChange[] => {
    const action = run.scenario.actions[actionIndex] as ScenarioAction
    if (protocol.story?.workloadActions?.includes(action.do)) return []
    const isByUser = userSteps.has(actionIndex)
    if ((!isByUser || isCounterexample) && !FAULT_ACTIONS.has(action.do)) return []
    return [{ isByUser, ...nameActionAsChange(protocol, run, action, step), action, actionIndex, step }]
  })
  const actions = distinguishChangeNames(run, tested)
  return [
    ...actions.filter(({ isByUser }) => isByUser),
    ...listSettingChanges(protocol, run),
    ...actions.filter(({ isByUser }) => !isByUser),
  ]
}

const listWorkloadPaths = ({ story }: AnyProtocol): string[] =>
  (story?.workloadSettings ?? []).map((field) => `config.${field}`)

/** Whether the user has changed the work itself, which no experiment removes. */
export const hasChangedWorkload = (
  protocol: AnyProtocol,
  { scenario, originalScenario = scenario, changes }: FinishedRun,
): boolean =>
  listChangedSettings(scenario, originalScenario).some((path) => listWorkloadPaths(protocol).includes(path)) ||
  changes.some(({ action }) => protocol.story?.workloadActions?.includes(action.do))

function listSettingChanges(protocol: AnyProtocol, run: FinishedRun): RunChange[] {
  const { scenario, originalScenario } = run
  const changed = originalScenario ? listChangedSettings(scenario, originalScenario) : []
  const paths = changed.filter((path) => !listWorkloadPaths(protocol).includes(path))
  const toChange = (settings: readonly string[]): RunChange[] => {
    const reverted = withoutSettings(protocol, run, settings)
    return reverted
      ? [{ isByUser: true, ...nameSettingsAsChange(protocol, scenario, reverted, settings), settings }]
      : []
  }
  const changes = paths.flatMap((path) => toChange([path]))
  // For example, N cannot go back to 3 while W stays at 4.
  return changes.length === paths.length ? changes : toChange(paths)
}

function listChangedSettings(scenario: Scenario, original: Scenario): string[] {
  const [now, before] = [scenario.config, original.config] as [Record<string, unknown>, Record<string, unknown>]
  const fields = distinctItems([...Object.keys(now), ...Object.keys(before)]).filter((field) => field !== 'notation')
  const others = (['without', 'instead', 'network', 'seed'] as const).filter(
    (field) => !areEqualAsJson(scenario[field], original[field]),
  )
  return [
    ...fields.filter((field) => !areEqualAsJson(now[field], before[field])).map((field) => `config.${field}`),
    ...others,
  ]
}
