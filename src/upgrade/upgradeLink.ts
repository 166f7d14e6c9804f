import { isMessageAction } from '../engine/run/commonActions.ts'
import type { Scenario, ScenarioAction } from '../engine/scenario/scenario.ts'
import { maxOverItems } from '../engine/text/collections.ts'
import { deriveFirstReleaseNameLookup, loadFirstReleaseNameLookup } from './firstReleaseNames.ts'

/** The run is simulated for at most this many old steps, which takes a few seconds. */
const MAX_STEPS = 1_000_000

/**
 * The action that starts a branch. Branch 0 is the original run, and branch `n` is entry `n - 1` of the link's list.
 */
export interface Fork {
  readonly parent: number
  readonly action: ScenarioAction
}

/** The first release wrote version 1 into compressed data, and no version into a link without such data. */
export const usesFirstReleaseNumbers = (version: number | undefined): boolean => (version ?? 1) === 1

/**
 * Finds the event names for a link of the first release, which identified steps only by number. Names are known only
 * for the original run, so steps after a fork keep just their numbers.
 *
 * @param builtIn The name of the scenario, if it is built in.
 * @returns the branches with named actions, and the name of the event at the cursor. Undefined if no number has
 * changed.
 */
export async function findEventNamesForOldLink<Branch extends Fork>(
  { branches, branch, cursor }: { branches: readonly Branch[]; branch: number; cursor: number },
  builtIn: string | undefined,
  scenario: Scenario,
): Promise<{ branches: Branch[]; event: string | undefined } | undefined> {
  if (cursor === 0 && branches.length === 0) return undefined
  const last = maxOverItems(branches, ({ action }) => action.at_step as number, cursor)
  const names =
    builtIn === undefined
      ? deriveFirstReleaseNameLookup(scenario, Math.min(last, MAX_STEPS))
      : await loadFirstReleaseNameLookup(builtIn)
  if (names === undefined) return undefined
  const withName = (action: ScenarioAction): ScenarioAction => {
    const at_event = names.event(action.at_step as number)
    const message_name = isMessageAction(action) ? names.message(action.message) : undefined
    return { ...action, ...(at_event && { at_event }), ...(message_name && { message_name }) }
  }
  return {
    branches: branches.map((origin) =>
      (origin.action.at_step as number) <= stepsSharedWithOriginal(branches, origin.parent)
        ? { ...origin, action: withName(origin.action) }
        : origin,
    ),
    event: cursor <= stepsSharedWithOriginal(branches, branch) ? names.event(cursor) : undefined,
  }
}

/** Returns the number of steps that a branch shares with the original run. */
function stepsSharedWithOriginal(branches: readonly Fork[], id: number): number {
  const origin = branches[id - 1]
  if (origin === undefined) return Infinity
  return Math.min(origin.action.at_step as number, stepsSharedWithOriginal(branches, origin.parent))
}

/** Returns the name of the event that a first release's link to Chord's variant comparison page points at. */
export async function findEventOfOldComparisonLink(builtIn: string, position: number): Promise<string | undefined> {
  return position === 0 ? undefined : (await loadFirstReleaseNameLookup(builtIn))?.variantComparisonEvent(position)
}
