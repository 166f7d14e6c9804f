import { placeActions } from '../engine/run/placeActions.ts'
import { Run } from '../engine/run/run.ts'
import { faultLines } from '../engine/scenario/fault.ts'
import { checkScenario } from '../engine/scenario/parse.ts'
import { type Action, documentOf, type Scenario, withFiles } from '../engine/scenario/scenario.ts'
import { formats, protocolOf } from '../protocols/registry.ts'
import { namesWithoutLater, releasedNames } from '../protocols/releasedNames.ts'
import { checkIsBounded } from './branchCheck.ts'
import { type BranchId, type BranchOrigin, BranchTree } from './branches.ts'
import { eventMark } from './eventMark.ts'
import { type Link, type LinkProblem, problem } from './link.ts'

/** Steps that are run to find the places of branches: about a second. Those beyond are left at their numbers. */
const MAX_STEPS = 1_000_000

/** The place that a link means, in the run as it is now. */
export interface LinkedPlace {
  /** The scenario of the link; what was done by hand stands in it after the same events as when the link was made. */
  readonly scenario: Scenario
  readonly tree: BranchTree
  readonly branch: BranchId
  readonly cursor: number
  /** The mark of the event to show; `cursor` is where it was. */
  readonly event: string | undefined
  /** Whether something of it does not happen any more, and stays at its number. */
  readonly hasStrays: boolean
}

/**
 * Finds the place of a link in its scenario. What was done by hand is judged as in a file, and stands after the same
 * events as when the link was made.
 *
 * @param written the scenario as the link has it.
 * @param builtIn the name of the scenario, if it is a built-in one.
 */
export async function placeOf(
  link: Link,
  written: Scenario,
  builtIn: string | undefined,
): Promise<LinkedPlace | LinkProblem> {
  if (!checkIsBounded(written, link.branches)) {
    return problem('tooLarge', 'The link has too many branches (alternative runs) for such a long scenario.')
  }
  const { branches, cursor, event } = await withNames(link, builtIn, written)
  try {
    const { scenario, strays } = placeActions(protocolOf(written.lab), written)
    const grown = grow(scenario, branches)
    if ('kind' in grown) return grown
    const hasStrays = grown.hasStrays || strays.length > 0
    const moved = event === undefined ? shift(link.branches, grown.tree, link.branch, cursor) : 0
    return { ...grown, scenario, hasStrays, branch: link.branch, cursor: cursor + moved, event }
  } catch {
    return problem('invalid', 'The branches (alternative runs) in the link could not be simulated.')
  }
}

/** A link of the first release gets the names of its events, as far as these are in the run of the scenario itself. */
export async function withNames(
  link: Link,
  builtIn: string | undefined,
  scenario: Scenario,
): Promise<Pick<Link, 'branches' | 'cursor' | 'event'>> {
  const { branches, branch, cursor, isOld } = link
  const hasOld = isOld && (cursor > 0 || branches.length > 0)
  if (!hasOld) return link
  const last = Math.max(cursor, ...branches.map(({ action }) => action.at_step as number))
  const names =
    builtIn === undefined ? namesWithoutLater(scenario, Math.min(last, MAX_STEPS)) : await releasedNames(builtIn)
  if (names === undefined) return link
  const withName = (action: Action): Action => {
    const at_event = names.event(action.at_step as number)
    const message_name = action.message === undefined ? undefined : names.message(action.message as number)
    return { ...action, ...(at_event && { at_event }), ...(message_name && { message_name }) }
  }
  const event = cursor <= stepsOfTrunk(branches, branch) ? names.event(cursor) : undefined
  return {
    branches: branches.map((origin) =>
      (origin.action.at_step as number) <= stepsOfTrunk(branches, origin.parent)
        ? { ...origin, action: withName(origin.action) }
        : origin,
    ),
    cursor,
    event: event && eventMark(event),
  }
}

/** How many steps a branch shares with the trunk. */
function stepsOfTrunk(branches: readonly BranchOrigin[], id: BranchId): number {
  const origin = branches[id - 1]
  if (origin === undefined) return Number.POSITIVE_INFINITY
  return Math.min(origin.action.at_step as number, stepsOfTrunk(branches, origin.parent))
}

/** How much later a step of a branch is now that nothing names: as much as the branch begins later. */
function shift(before: readonly BranchOrigin[], { branches }: BranchTree, id: BranchId, step: number): number {
  const [was, is] = [before[id - 1]?.action.at_step, branches[id]?.origin?.action.at_step]
  return was === undefined || is === undefined || step <= was ? 0 : is - was
}

function grow(
  scenario: Scenario,
  branches: readonly BranchOrigin[],
): { tree: BranchTree; hasStrays: boolean } | LinkProblem {
  const protocol = protocolOf(scenario.lab)
  let tree = BranchTree.of(protocol, scenario)
  let hasStrays = false
  let budget = MAX_STEPS
  for (const { parent, action, later = [], way } of branches) {
    const at_step =
      (action.at_step as number) + (action.at_event ? 0 : shift(branches, tree, parent, action.at_step as number))
    const written = tree.grow({ parent, action: { ...action, at_step }, later, ...(way && { way }) })
    const checked = checkScenario(documentOf(written.branch(written.branches.length - 1).scenario), formats)
    if (!checked.ok) return problem('invalid', ...faultLines(checked.faults))
    const whole = withFiles(checked.scenario, scenario.files)
    budget -= at_step
    const placed = budget < 0 ? { scenario: whole, strays: [] } : placeActions(protocol, whole)
    const [first, ...others] = placed.scenario.actions.slice(-1 - later.length) as [Action, ...Action[]]
    const end = budget < 0 ? at_step : lengthOf(tree.branch(parent).scenario, first.at_step as number)
    const isBeyond = end < (first.at_step as number)
    hasStrays ||= isBeyond || placed.strays.length > 0
    tree = tree.grow({
      parent,
      action: isBeyond ? { ...first, at_step: end } : first,
      ...(others.length > 0 && { later: others }),
      ...(way && { way }),
    })
  }
  return { tree, hasStrays }
}

/** The number of steps of a run, counted no further than `max`. */
function lengthOf(scenario: Scenario, max: number): number {
  const run = new Run(protocolOf(scenario.lab), scenario)
  run.toEnd(max)
  return run.kernel.steps
}
