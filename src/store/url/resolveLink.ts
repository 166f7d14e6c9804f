import { remapUserActionsByEventName } from '../../engine/run/realignActions.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import {
  type Scenario,
  type ScenarioAction,
  toScenarioDocument,
  withScenarioFiles,
} from '../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { type LinkPosition, readLinkPosition } from '../../loading/readLinkPosition.ts'
import { getLoadedProtocol, scenarioFormats } from '../../narration/registry.ts'
import { type BranchDefinition, type BranchId, BranchTree } from '../session/branchTree.ts'
import { areBranchesWithinSizeLimits } from './branchValidation.ts'
import { createLinkError, type LinkError, type ParsedLink } from './link.ts'

/**
 * Finding the step at which a branch forks requires simulating the run. At most this many steps are simulated per link,
 * which takes about a second. Any remaining branches use the step numbers from the link.
 */
const MAX_STEPS = 1_000_000

/**
 * The branch and the step that a link refers to. Step numbers can change between versions of Clusterscope, so
 * they are adjusted to the current version.
 */
export interface ResolvedLinkTarget extends Omit<LinkPosition<BranchDefinition>, 'branches'> {
  readonly tree: BranchTree
  readonly branch: BranchId
  /** Whether an action refers to an event that no longer occurs. Such an action keeps its step number. */
  readonly hasUnmatchedActions: boolean
}

/**
 * Finds the position of a link in its scenario. User actions are validated as in a scenario file, and placed after the
 * same events as when the link was created.
 *
 * @param scenario the link's scenario, ready to run.
 * @param builtIn the name of the scenario, if it is built in.
 */
export async function resolveLink(
  link: ParsedLink,
  scenario: Scenario,
  builtIn: string | undefined,
): Promise<ResolvedLinkTarget | LinkError> {
  if (!areBranchesWithinSizeLimits(scenario, link.branches)) {
    return createLinkError('tooLarge', 'The link has too many runs for such a long scenario.')
  }
  const { branches, cursor, event, wasUpgraded } = await readLinkPosition(link, scenario, builtIn)
  try {
    const built = buildBranchTree(scenario, branches)
    if ('kind' in built) return built
    const moved = event === undefined ? stepOffset(link.branches, built.tree, link.branch, cursor) : 0
    return { ...built, branch: link.branch, cursor: cursor + moved, event, wasUpgraded }
  } catch (error) {
    if (error instanceof UserCodeError)
      return { ...createLinkError('invalid', error.message), document: toScenarioDocument(scenario) }
    return createLinkError('invalid', 'The runs in the link could not be simulated.')
  }
}

/**
 * Returns the correction for a step number in a link that has no event name for the step. For example, if the branch
 * forked at step 10 and now forks at step 12, all later steps move by 2.
 */
function stepOffset(before: readonly BranchDefinition[], { branches }: BranchTree, id: BranchId, step: number): number {
  const [was, is] = [before[id - 1]?.action.at_step, branches[id]?.origin?.action.at_step]
  return was === undefined || is === undefined || step <= was ? 0 : is - was
}

function buildBranchTree(
  scenario: Scenario,
  branches: readonly BranchDefinition[],
): { tree: BranchTree; hasUnmatchedActions: boolean } | LinkError {
  const protocol = getLoadedProtocol(scenario.lab)
  let tree = BranchTree.of(protocol, scenario)
  let hasStrays = false
  let budget = MAX_STEPS
  for (const { parent, action, later = [], way, scriptLength } of branches) {
    const linkedStep = action.at_step as number
    const at_step = linkedStep + (action.at_event ? 0 : stepOffset(branches, tree, parent, linkedStep))
    const written = tree.addBranch({ parent, action: { ...action, at_step }, later, way, scriptLength })
    const checked = validateScenario(toScenarioDocument(written.branch(tree.branches.length).scenario), scenarioFormats)
    if (!checked.ok) return createLinkError('invalid', ...formatErrorLines(checked.errors))
    const whole = withScenarioFiles(checked.scenario, scenario.files)
    budget -= at_step
    const placed = budget < 0 ? { scenario: whole, strays: [] } : remapUserActionsByEventName(protocol, whole)
    const [first, ...others] = placed.scenario.actions.slice(-1 - later.length) as [ScenarioAction, ...ScenarioAction[]]
    const forkStep = first.at_step as number
    const end = budget < 0 ? at_step : countSteps(tree.branch(parent).scenario, forkStep)
    const isBeyond = end < forkStep
    hasStrays ||= isBeyond || placed.strays.length > 0 || placed.firstMisplaced !== undefined
    tree = tree.addBranch({
      parent,
      action: isBeyond ? { ...first, at_step: end } : first,
      ...(scriptLength !== undefined && { scriptLength }),
      ...(others.length > 0 && { later: others }),
      ...(way && { way }),
    })
  }
  return { tree, hasUnmatchedActions: hasStrays }
}

/** Returns the number of steps in a run, up to `max`. */
function countSteps(scenario: Scenario, max: number): number {
  const run = new ScenarioRun(getLoadedProtocol(scenario.lab), scenario)
  run.toEnd(max)
  return run.kernel.steps
}
