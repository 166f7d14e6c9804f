import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { isEmptyRecord } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { readBranchOfLink } from '../../loading/readUserActions.ts'
import type { BranchDefinition, CounterexampleReplaySettings } from '../session/branchTree.ts'

/**
 * The maximum number of branches in a link, not counting the original run. It is also the maximum number of actions
 * that may be appended to one branch.
 */
const MAX_BRANCHES = 200

/** No recording has more steps than this. */
const MAX_FORK_STEP = 600_000

/** The maximum number of actions to validate across all branches, which takes about a second. */
const MAX_CHECKED_ACTIONS = 400_000

/** Whether there are few enough branches and actions to validate them quickly for this scenario. */
export function areBranchesWithinSizeLimits(scenario: Scenario, branches: readonly BranchDefinition[]): boolean {
  const userActionCount = branches.reduce((sum, { later = [] }) => sum + 1 + later.length, 0)
  const maxActionsPerBranch = scenario.actions.length + userActionCount
  return branches.length <= MAX_BRANCHES && branches.length * maxActionsPerBranch <= MAX_CHECKED_ACTIONS
}

/** Parses the branch origins in a link. Returns an error message if they are malformed. */
export function parseBranchDefinitionsInLink(found: unknown): readonly BranchDefinition[] | string {
  if (!Array.isArray(found)) return 'The link is damaged: its list of runs cannot be read.'
  if (found.length > MAX_BRANCHES) return `The link has ${found.length} runs, but the limit is ${MAX_BRANCHES}.`
  const origins: BranchDefinition[] = []
  for (const [i, entry] of found.entries()) {
    const { parent, action, later = [], way, scriptLength, ...rest } = readBranchOfLink(entry)
    if (!isIntegerUpTo(parent, i)) return `The link is damaged: run ${i + 1} does not start from an earlier run.`
    if (!hasStep(action)) return `The link is damaged: it does not say at which step run ${i + 1} starts.`
    if (!Array.isArray(later) || later.length > MAX_BRANCHES || !later.every(hasStep)) {
      return `The link is damaged: the actions of run ${i + 1} cannot be read.`
    }
    if (way !== undefined && !isCounterexample(way))
      return `The link is damaged: the counterexample in run ${i + 1} cannot be read.`
    if (scriptLength !== undefined && !isIntegerUpTo(scriptLength, MAX_FORK_STEP))
      return `The link is damaged: the actions of run ${i + 1} cannot be read.`
    if (!isEmptyRecord(rest))
      return `The link is damaged: run ${i + 1} contains data that Clusterscope does not recognize.`
    origins.push({
      parent,
      action,
      ...(scriptLength !== undefined && { scriptLength }),
      ...(later.length > 0 && { later }),
      ...(way && { way }),
    })
  }
  return origins
}

function hasStep(action: unknown): action is ScenarioAction {
  return isIntegerUpTo(fieldsOf(action).at_step, MAX_FORK_STEP)
}

function isCounterexample(way: unknown): way is CounterexampleReplaySettings {
  const { begun, choices = [], until_ms = 0, ...rest } = fieldsOf(way)
  const areChoices = Array.isArray(choices) && choices.every((choice) => isIntegerUpTo(choice, MAX_FORK_STEP))
  return (
    isIntegerUpTo(begun, MAX_FORK_STEP) &&
    isIntegerUpTo(until_ms, Number.MAX_SAFE_INTEGER) &&
    areChoices &&
    isEmptyRecord(rest)
  )
}

export function isIntegerUpTo(value: unknown, max: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max
}
