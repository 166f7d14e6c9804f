import type { Recording } from '../../../engine/record/recording.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import { RESOURCE_KINDS, type ResourceKind, resourceAmount } from '../../../protocols/mesos/resources.ts'
import type { MesosMasterState, MesosNodeState } from '../../../protocols/mesos/state.ts'

/** Each framework's share of the cluster, from 0 to 1, starting at one step. */
export interface ClusterUsagePoint {
  readonly step: number
  readonly shares: Readonly<Record<ResourceKind, Readonly<Record<string, number>>>>
}

/** The points found so far, so that a growing recording is not scanned again from the start. */
interface UsageCache {
  scanned: number
  points: readonly ClusterUsagePoint[]
}

const usageCaches = new WeakMap<Recording<MesosNodeState>, UsageCache>()

/** Returns the frameworks' allocations after each step that changes them, up to step `length`. */
export function getClusterUsageHistory(
  recording: Recording<MesosNodeState>,
  length: number,
): readonly ClusterUsagePoint[] {
  const cache = usageCaches.get(recording) ?? { scanned: 0, points: [{ step: 0, shares: sharesOf(undefined) }] }
  usageCaches.set(recording, cache)
  const found: ClusterUsagePoint[] = []
  let last = cache.points.at(-1)?.shares
  for (; cache.scanned < length; cache.scanned++) {
    const step = recording.step(cache.scanned + 1)
    const master = step?.after as MesosNodeState | undefined
    if (step === undefined || master?.role !== 'master' || !master.leading || master === step.before) continue
    const shares = sharesOf(master)
    if (isSame(shares, last)) continue
    last = shares
    found.push({ step: step.index, shares })
  }
  if (found.length > 0) cache.points = [...cache.points, ...found]
  return cache.points
}

function sharesOf(master: MesosMasterState | undefined): ClusterUsagePoint['shares'] {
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

function isSame(a: ClusterUsagePoint['shares'], b: ClusterUsagePoint['shares'] | undefined): boolean {
  return RESOURCE_KINDS.every((kind) => {
    const names = Object.keys(a[kind])
    return (
      names.length === Object.keys(b?.[kind] ?? {}).length && names.every((name) => a[kind][name] === b?.[kind][name])
    )
  })
}
