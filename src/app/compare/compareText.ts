import { formatCountWithSeparators, formatWithSeparators } from '../../engine/text/plural.ts'
import { findEditedScenarioParameters, serializeRunParameters } from '../../narration/story/editDescription.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { describeBranch } from '../../ui/timeline/controls/BranchMenuItems.tsx'
import type { FrameDifferences } from './frameDifferences.ts'
import type { AlignedRunPair, ValuesOfBothRuns } from './runPairing.ts'
import type { LoadedComparedRun } from './useLoadedComparedRun.ts'

const getOriginalName = ({ opened }: LoadedComparedRun) => builtInScenarioNameOf(opened) ?? opened.scenario.title

/** Returns a title that distinguishes a run from the other run by its lab, scenario, parameter values or branch. */
export function formatComparedRunTitle(side: LoadedComparedRun, other: LoadedComparedRun): string {
  const { opened, scenario, protocol, lab } = side
  const branch =
    opened.tree.branches.length > 1 ? [`Run ${opened.branch + 1}, ${describeBranch(opened, opened.branch)}`] : []
  if (lab.id !== other.lab.id) return [`${lab.title}: ${scenario.title}`, ...branch].join(', ')
  if (getOriginalName(side) !== getOriginalName(other)) return [scenario.title, ...branch].join(', ')
  const values = findEditedScenarioParameters(protocol, scenario, other.scenario).map(({ now }) => now)
  return [...values, ...branch].join(', ') || scenario.title
}

/** Describes where the runs diverge and how many invariants and nodes differ at the current step. */
export function summarizeComparison(
  sides: ValuesOfBothRuns<LoadedComparedRun>,
  { divergences }: AlignedRunPair,
  position: number,
  { nodes, checks, isPartial }: FrameDifferences,
  revealsFuture: boolean,
): string {
  const [a, b] = sides.map(({ scenario }) => serializeRunParameters(scenario) + JSON.stringify(scenario.actions))
  if (a === b && divergences.length === 0)
    return 'Runs A and B are identical. Change the settings of one run, or click its title to choose another run.'
  const counts = [formatNonzeroCount(checks.length, 'invariant'), formatNonzeroCount(nodes.length, 'node')]
    .flat()
    .join(' and ')
  const none =
    isPartial || sides[0].lab.id !== sides[1].lab.id
      ? 'At the current step, the runs agree on every invariant that they both check.'
      : 'At the current step, no node or invariant differs.'
  const verb = nodes.length + checks.length === 1 ? 'differs' : 'differ'
  const divergence = divergences[0]?.from
  const now = counts === '' ? none : `At the current step, ${counts} ${verb}.`
  const differsBeforeDivergence = counts !== '' && revealsFuture && divergence !== undefined && position < divergence
  const state = differsBeforeDivergence
    ? `Both runs have the same events before step ${formatWithSeparators(divergence)}, but their states are not the same: ${counts} already ${verb}.`
    : `${describeDivergence(divergence, position, revealsFuture)} ${now}`
  const truncationNote = sides.every(({ recording }) => recording.complete)
    ? ''
    : ' The simulation stopped early, so later steps are not compared.'
  return `${state}${describeInvariantDifference(checks)}${truncationNote}`
}

/** Describes the first invariant that holds in one run and is violated in the other. */
function describeInvariantDifference(checks: FrameDifferences['checks']): string {
  const decided = checks.find(({ statuses }) => statuses.every(({ state }) => state !== 'pending'))
  if (decided === undefined) return ''
  const [keeps, breaks] = decided.statuses[0].state === 'holds' ? ['A', 'B'] : ['B', 'A']
  return ` “${decided.label}” holds in run ${keeps} but is violated in run ${breaks}.`
}

function describeDivergence(divergence: number | undefined, position: number, revealsFuture: boolean): string {
  if (divergence === position) return 'The runs diverge here.'
  if (divergence !== undefined && divergence < position)
    return `The runs diverged at step ${formatWithSeparators(divergence)}.`
  if (!revealsFuture) return 'Both runs have had the same events so far.'
  return divergence === undefined
    ? 'Both runs have the same events.'
    : `The runs will diverge at step ${formatWithSeparators(divergence)}.`
}

const formatNonzeroCount = (count: number, word: string) =>
  count === 0 ? [] : [formatCountWithSeparators(count, word)]
