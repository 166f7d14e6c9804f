import type { Recording } from '../../../engine/record/recording.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/book.ts'
import { RESOURCE_KINDS, type ResourceKind, resourceAmount } from '../../../protocols/mesos/resources.ts'
import type { MesosMasterState, MesosState } from '../../../protocols/mesos/state.ts'

/** Each framework's share of the cluster, from 0 to 1, starting at one step. */
export interface UsagePoint {
  readonly step: number
  readonly shares: Readonly<Record<ResourceKind, Readonly<Record<string, number>>>>
}

/** The points found so far, so that a growing recording is not scanned again from the start. */
interface History {
  scanned: number
  points: readonly UsagePoint[]
}

const histories = new WeakMap<Recording<unknown>, History>()

/** Returns the frameworks' allocations after each step that changes them, up to step `length`. */
export function usageOf(recording: Recording<unknown>, length: number): readonly UsagePoint[] {
  const history = histories.get(recording) ?? {
    scanned: 0,
    points: [{ step: 0, shares: sharesOf(undefined) }],
  }
  histories.set(recording, history)
  const found: UsagePoint[] = []
  let last = history.points.at(-1)?.shares
  for (; history.scanned < length; history.scanned++) {
    const step = recording.step(history.scanned + 1)
    const master = step?.after as MesosState | undefined
    if (step === undefined || master?.role !== 'master' || !master.leading || master === step.before) continue
    const shares = sharesOf(master)
    if (isSame(shares, last)) continue
    last = shares
    found.push({ step: step.index, shares })
  }
  if (found.length > 0) history.points = [...history.points, ...found]
  return history.points
}

function sharesOf(master: MesosMasterState | undefined): UsagePoint['shares'] {
  const total = master && totalClusterResources(master)
  const of = (kind: ResourceKind) =>
    Object.fromEntries(
      Object.entries(master?.frameworks ?? {}).map(([name, { allocated }]) => [
        name,
        total === undefined || resourceAmount(total, kind) === 0
          ? 0
          : resourceAmount(allocated, kind) / resourceAmount(total, kind),
      ]),
    )
  return { cpus: of('cpus'), mem_gb: of('mem_gb'), gpus: of('gpus'), net_mbps: of('net_mbps') }
}

function isSame(a: UsagePoint['shares'], b: UsagePoint['shares'] | undefined): boolean {
  return RESOURCE_KINDS.every((kind) => {
    const names = Object.keys(a[kind])
    return (
      names.length === Object.keys(b?.[kind] ?? {}).length && names.every((name) => a[kind][name] === b?.[kind][name])
    )
  })
}
