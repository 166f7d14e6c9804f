import type { FrameDifferences } from '../../scene/versus/differences.ts'
import type { BothSides, RunPairing } from '../../scene/versus/pairing.ts'
import { findParameterChanges, serializeRunParameters } from '../../store/editedWords.ts'
import { describeBranch } from '../../ui/timeline/BranchItems.tsx'
import { formatGroupedNumber } from '../../ui/timeline/words.ts'
import type { Side } from './useSide.ts'

const originalOf = ({ opened }: Side) => opened.source.builtIn ?? opened.scenario.basedOn ?? opened.scenario.title

/** Returns a title that distinguishes a run from the other run by its lab, scenario, parameter values or branch. */
export function titleOf(side: Side, other: Side): string {
  const { opened, scenario, protocol, lab } = side
  const branch =
    opened.tree.branches.length > 1 ? [`Branch ${opened.branch + 1}, ${describeBranch(opened, opened.branch)}`] : []
  if (lab.id !== other.lab.id) return [`${lab.title}: ${scenario.title}`, ...branch].join(', ')
  if (originalOf(side) !== originalOf(other)) return [scenario.title, ...branch].join(', ')
  const values = findParameterChanges(protocol, scenario, other.scenario).map(({ now }) => now)
  return [...values, ...branch].join(', ') || scenario.title
}

/** Describes where the runs diverge and how many invariants and nodes differ at the current step. */
export function summaryOf(
  sides: BothSides<Side>,
  { divergences }: RunPairing,
  position: number,
  { nodes, checks, isPartial }: FrameDifferences,
  foretells: boolean,
): string {
  const [a, b] = sides.map(({ scenario }) => serializeRunParameters(scenario) + JSON.stringify(scenario.actions))
  if (a === b && divergences.length === 0)
    return 'Runs A and B are identical. Change the settings of one run, or click its title to choose another run.'
  const counts = [counted(checks.length, 'invariant'), counted(nodes.length, 'node')].flat().join(' and ')
  const none =
    isPartial || sides[0].lab.id !== sides[1].lab.id
      ? 'At the current step, the runs agree on every invariant that they both check.'
      : 'At the current step, no node or invariant differs.'
  const verb = nodes.length + checks.length === 1 ? 'differs' : 'differ'
  const parting = divergences[0]?.from
  const now = counts === '' ? none : `At the current step, ${counts} ${verb}.`
  const differsBeforeParting = counts !== '' && foretells && parting !== undefined && position < parting
  const state = differsBeforeParting
    ? `Both runs have the same events before step ${formatGroupedNumber(parting)}, but their states are not the same: ${counts} already ${verb}.`
    : `${partingWords(parting, position, foretells)} ${now}`
  const cut = sides.every(({ recording }) => recording.complete)
    ? ''
    : ' The simulation stopped early, so later steps are not compared.'
  return `${state}${conclusionOf(checks)}${cut}`
}

/** Describes the first invariant that holds in one run and is violated in the other. */
function conclusionOf(checks: FrameDifferences['checks']): string {
  const decided = checks.find(({ statuses }) => statuses.every(({ state }) => state !== 'pending'))
  if (decided === undefined) return ''
  const [keeps, breaks] = decided.statuses[0].state === 'holds' ? ['A', 'B'] : ['B', 'A']
  return ` “${decided.label}” holds in run ${keeps} but is violated in run ${breaks}.`
}

function partingWords(parting: number | undefined, position: number, foretells: boolean): string {
  if (parting === position) return 'The runs diverge here.'
  if (parting !== undefined && parting < position) return `The runs diverged at step ${formatGroupedNumber(parting)}.`
  if (!foretells) return 'Both runs have had the same events so far.'
  return parting === undefined
    ? 'Both runs have the same events.'
    : `The runs will diverge at step ${formatGroupedNumber(parting)}.`
}

const counted = (count: number, word: string) =>
  count === 0 ? [] : [`${formatGroupedNumber(count)} ${word}${count === 1 ? '' : 's'}`]
