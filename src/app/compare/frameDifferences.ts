import { isPropertyViolated, VERDICT_NOT_APPLICABLE } from '../../engine/checker/property.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import { type FieldLabels, propertySuiteOf } from '../../engine/run/protocol.ts'
import { ascendingBy, distinctItems } from '../../engine/text/collections.ts'
import { type DifferingValue, diffValues } from './diffValues.ts'
import { type ComparedRun, mapValuesOfBothRuns, type ValuesOfBothRuns } from './runPairing.ts'

export interface ComparedInvariantStatus {
  readonly state: 'holds' | 'violated' | 'pending'
  readonly words: string
}

/** The differences between the frames of two runs. */
export interface FrameDifferences {
  /** The invariants that both runs check and whose status differs. */
  readonly checks: readonly { readonly label: string; readonly statuses: ValuesOfBothRuns<ComparedInvariantStatus> }[]
  readonly nodes: readonly Address[]
  readonly values: readonly (DifferingValue & { readonly node: Address })[]
  /** Whether some values or nodes were left out because of the size limits. */
  readonly isPartial: boolean
}

const MAX_NODES = 2_000
const MAX_VALUES_PER_NODE = 12
const MAX_VALUES = 100

export function diffFrames(runs: ValuesOfBothRuns<ComparedRun>, frames: ValuesOfBothRuns<Frame>): FrameDifferences {
  const isSameLab = runs[0].protocol === runs[1].protocol
  const addresses = new Set(frames.flatMap((frame) => frame.addresses.slice(0, MAX_NODES)))
  const found: (DifferingValue & { node: Address; rank: number })[] = []
  let isPartial = frames.some((frame) => frame.addresses.length > MAX_NODES)
  for (const node of addresses) {
    let rank = 0
    for (const value of diffNode(node, frames, isSameLab, runs[0].protocol.display?.fieldLabels)) {
      if (rank === MAX_VALUES_PER_NODE) {
        isPartial = true
        break
      }
      found.push({ ...value, node, rank: rank++ })
    }
  }
  return {
    checks: diffInvariants(runs, frames),
    nodes: distinctItems(found.map(({ node }) => node)),
    // Only a few table rows are visible at once. So list the first difference of each node, then the second difference
    // of each node, and so on.
    values: found.toSorted(ascendingBy('rank')).slice(0, MAX_VALUES),
    isPartial: isPartial || found.length > MAX_VALUES,
  }
}

/** Yields the differences of one node. For runs of two different labs, only the node's status can be compared. */
function* diffNode(
  node: Address,
  frames: ValuesOfBothRuns<Frame>,
  isSameLab: boolean,
  labels?: FieldLabels,
): Generator<DifferingValue> {
  const statuses = mapValuesOfBothRuns(frames, (frame) => frame.status(node) ?? 'absent')
  const isInBoth = !statuses.includes('absent')
  if (isSameLab || isInBoth) yield* diffValues(...statuses, ['status'])
  if (!isSameLab || !isInBoth) return
  const states = mapValuesOfBothRuns(frames, (frame) =>
    Object.fromEntries(
      Object.entries(frame.state(node) ?? {}).filter(([field]) => !frame.recording.bookkeeping.includes(field)),
    ),
  )
  yield* diffValues(...states, [], labels)
}

function diffInvariants(
  runs: ValuesOfBothRuns<ComparedRun>,
  frames: ValuesOfBothRuns<Frame>,
): FrameDifferences['checks'] {
  const labels = new Map(
    runs.flatMap(({ protocol, scenario }) =>
      propertySuiteOf(protocol, scenario).properties.map(({ name, label }) => [name, label]),
    ),
  )
  return [...labels].flatMap(([name, label]) => {
    const [a, b] = mapValuesOfBothRuns(runs, (run, side) => getInvariantStatus(name, run, frames[side]))
    return a && b && a.state !== b.state ? [{ label, statuses: [a, b] as const }] : []
  })
}

function getInvariantStatus(
  name: string,
  { protocol, scenario }: ComparedRun,
  frame: Frame,
): ComparedInvariantStatus | undefined {
  const { properties } = propertySuiteOf(protocol, scenario)
  const index = properties.findIndex((property) => property.name === name)
  const [property, verdict] = [properties[index], frame.verdicts[index]]
  if (property === undefined || verdict === undefined || verdict === VERDICT_NOT_APPLICABLE) return undefined
  if (verdict.holds) return { state: 'holds', words: 'holds' }
  if (isPropertyViolated(property, verdict, scenario.config)) return { state: 'violated', words: 'violated' }
  return { state: 'pending', words: verdict.outside ?? 'temporarily false' }
}
