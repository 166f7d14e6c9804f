import { isPropertyViolated, VERDICT_NOT_APPLICABLE } from '../../engine/explore/property.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { FieldLabels } from '../fieldNames.ts'
import { type Both, both, type ComparedRun } from './pairing.ts'
import { type DifferingValue, differingValues } from './values.ts'

export interface Standing {
  readonly state: 'holds' | 'violated' | 'pending'
  readonly words: string
}

/** The differences between the frames of two runs. */
export interface Differences {
  /** The invariants that both runs check and whose status differs. */
  readonly checks: readonly { readonly label: string; readonly statuses: Both<Standing> }[]
  readonly nodes: readonly Address[]
  readonly values: readonly (DifferingValue & { readonly node: Address })[]
  /** Whether some values or nodes were left out because of the size limits. */
  readonly isPartial: boolean
}

const MOST_NODES = 2_000
const MOST_OF_NODE = 12
const MOST_VALUES = 100

export function differencesOf(runs: Both<ComparedRun>, frames: Both<Frame<unknown>>): Differences {
  const isOneLab = runs[0].protocol === runs[1].protocol
  const addresses = new Set(frames.flatMap((frame) => frame.addresses.slice(0, MOST_NODES)))
  const found: (DifferingValue & { node: Address; rank: number })[] = []
  let isPartial = frames.some((frame) => frame.addresses.length > MOST_NODES)
  for (const node of addresses) {
    let rank = 0
    for (const value of ofNode(node, frames, isOneLab, runs[0].protocol.fieldLabels)) {
      isPartial ||= rank === MOST_OF_NODE
      if (rank === MOST_OF_NODE) break
      found.push({ ...value, node, rank: rank++ })
    }
  }
  return {
    checks: differingChecks(runs, frames),
    nodes: [...new Set(found.map(({ node }) => node))],
    // Only a few rows are visible, so list the first difference of every node before any second difference.
    values: found.toSorted((a, b) => a.rank - b.rank).slice(0, MOST_VALUES),
    isPartial: isPartial || found.length > MOST_VALUES,
  }
}

/** Yields the differences of one node. For runs of two different labs, only the node's status can be compared. */
function* ofNode(
  node: Address,
  frames: Both<Frame<unknown>>,
  isOneLab: boolean,
  labels?: FieldLabels,
): Generator<DifferingValue> {
  const statuses = both(frames, (frame) => frame.status(node) ?? 'absent')
  const isInBoth = !statuses.includes('absent')
  if (isOneLab || isInBoth) yield* differingValues(...statuses, ['status'])
  if (!isOneLab || !isInBoth) return
  const states = both(frames, (frame) =>
    Object.fromEntries(
      Object.entries(frame.state(node) ?? {}).filter(([field]) => !frame.recording.bookkeeping.includes(field)),
    ),
  )
  yield* differingValues(...states, [], labels)
}

function differingChecks(runs: Both<ComparedRun>, frames: Both<Frame<unknown>>): Differences['checks'] {
  const labels = new Map(
    runs.flatMap(({ protocol }) => protocol.suite.properties.map(({ name, label }) => [name, label])),
  )
  return [...labels].flatMap(([name, label]) => {
    const [a, b] = both(runs, (run, side) => standingOf(name, run, frames[side]))
    return a && b && a.state !== b.state ? [{ label, statuses: [a, b] as const }] : []
  })
}

function standingOf(name: string, { protocol, scenario }: ComparedRun, frame: Frame<unknown>): Standing | undefined {
  const index = protocol.suite.properties.findIndex((one) => one.name === name)
  const [property, verdict] = [protocol.suite.properties[index], frame.verdicts[index]]
  if (property === undefined || verdict === undefined || verdict === VERDICT_NOT_APPLICABLE) return undefined
  if (verdict.holds) return { state: 'holds', words: 'holds' }
  if (isPropertyViolated(property, verdict, scenario.config)) return { state: 'violated', words: 'violated' }
  return { state: 'pending', words: verdict.outside ?? 'temporarily false' }
}
