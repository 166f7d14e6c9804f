// Converts the scenarios and lectures of earlier releases to today's format, so that no other code knows the old
// formats. In this folder, the "first release" is commit e3e8da9 for step numbers and c050a76 for labels. A file does
// not say which release wrote it, so each conversion recognizes it by its content. The code and data of a conversion
// load only if a file needs them.

import type { LectureStop } from '../engine/lecture/lecture.ts'
import type { Scenario, ScenarioAction, ScenarioKeyStep } from '../engine/scenario/scenario.ts'
import { backfillChangedAtStepField } from './backfillChangedAtStepField.ts'
import { upgradeExampleCode } from './upgradeExampleCode.ts'

/**
 * Upgrades a scenario file, which must be ready to run.
 *
 * @returns the scenario, and a sentence for each user action that moved to another step.
 */
export async function upgradeScenarioFile(written: Scenario): Promise<{ scenario: Scenario; lines: string[] }> {
  if (!hasUnnamedUserActions(written))
    return { scenario: await upgradeKeySteps(await backfillChangedAtStepField(written)), lines: [] }
  const { migrateLegacyUserActions, formatMigratedAction } = await import('./migrateBranch.ts')
  const { scenario, migrated } = await migrateLegacyUserActions(written)
  return {
    scenario: await upgradeKeySteps(await backfillChangedAtStepField(scenario)),
    lines: migrated.map(formatMigratedAction),
  }
}

/** The first release saved user actions with only a step number. An author may also omit the event. */
const hasUnnamedUserActions = ({ actions }: Scenario): boolean =>
  actions.some(({ at_step, at_event }) => at_step !== undefined && at_event === undefined)

/** Replaces old labels in the key steps with milestone ids. The scenario must be ready to run. */
export async function upgradeKeySteps(scenario: Scenario): Promise<Scenario> {
  return withIds(scenario, await findIds(scenario.beats ?? [], scenario))
}

/**
 * Upgrades a stop (one example in a lecture). A scenario inside it gets the code and the actions that it has when it is
 * opened, because the player recognizes the stop's run by them.
 *
 * @param loadScenario Returns the stop's scenario, upgraded and ready to run.
 */
export async function upgradeLectureStop(
  stop: LectureStop,
  loadScenario: (scenario: string | Scenario) => Promise<Scenario>,
): Promise<LectureStop> {
  if (stop.kind !== 'run') return stop
  const own = typeof stop.scenario === 'object' ? await upgradeExampleCode(stop.scenario) : undefined
  const scenario = own ?? stop.scenario
  const keySteps = [...stop.beats, ...(own?.beats ?? [])]
  const needsRun = listPossibleLabels(keySteps, own?.actions ?? []).length > 0 || (own && hasUnnamedUserActions(own))
  if (!needsRun) return { ...stop, scenario }
  const loaded = await loadScenario(scenario)
  const ids = await findIds(keySteps, loaded)
  return withIds({ ...stop, scenario: own ? withIds({ ...own, actions: loaded.actions }, ids) : scenario }, ids)
}

async function findIds(keySteps: readonly ScenarioKeyStep[], scenario: Scenario): Promise<ReadonlyMap<string, string>> {
  const labels = listPossibleLabels(keySteps, scenario.actions)
  if (labels.length === 0) return new Map()
  return (await import('./idsOfReleasedLabels.ts')).findMilestoneIdsForOldLabels(scenario, labels)
}

function withIds<Owner extends Pick<Scenario, 'beats'>>(owner: Owner, ids: ReadonlyMap<string, string>): Owner {
  if (ids.size === 0 || owner.beats === undefined) return owner
  return { ...owner, beats: owner.beats.map((keyStep) => ({ ...keyStep, at: ids.get(keyStep.at) ?? keyStep.at })) }
}

/** Matches a milestone id such as `adopt(58, 50)`, but not an old label such as `put(x) fails (2)`. */
const MILESTONE_ID = /^[a-z]\w*\(.*\)(?<! \(\d+\))$/s

/**
 * Matches an event name such as `notify 50>58` or `timer retry @A`. It does not match an old label whose value happens
 * to contain `>` or `@`, such as `x is a>b`.
 */
const NODE_EVENT_NAME = /^(?!get returns |\S+ is )(?:(?:timer|drop|delay|duplicate) )?\S* (?:@|.*>)/

const OTHER_STEP_NAMES = ['start', 'end', 'partition', 'heal', 'advance']

/**
 * Returns the `at` fields of the key steps that are not in today's format. Each is either an old label or a mistake.
 */
function listPossibleLabels(keySteps: readonly ScenarioKeyStep[], actions: readonly ScenarioAction[]): string[] {
  const names = new Set([...OTHER_STEP_NAMES, ...actions.map(({ mark, mark_id }) => mark_id ?? mark)])
  const isCurrent = (name: string) => names.has(name) || MILESTONE_ID.test(name) || NODE_EVENT_NAME.test(name)
  return keySteps.map(({ at }) => at).filter((at) => !names.has(at) && !isCurrent(at.replace(/ #\d+$/, '')))
}
