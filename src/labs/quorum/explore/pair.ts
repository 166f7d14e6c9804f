import { clearHighestBits, maskToIndices } from '../../../protocols/quorum/subsets.ts'
import { formatQuorumCount } from '../../../protocols/quorum/words.ts'
import type { System } from './figures.ts'

/** One write quorum and one read quorum. Replicas are zero-based indices. */
export interface SetPair {
  readonly write: readonly number[]
  /** The members of the write quorum that have lost their data. */
  readonly lost: readonly number[]
  readonly read: readonly number[]
}

/** Returns the pair with the smallest overlap: the first W replicas and the last R replicas. */
export function leastOverlap({ n, w, r, lost }: Omit<System, 'p'>): SetPair {
  const from = (first: number, count: number) => Array.from({ length: count }, (_, i) => first + i)
  return { write: from(0, w), lost: from(w - lost, lost), read: from(n - r, r) }
}

/** Converts two bitmasks to a pair. The last `lost` members of the write quorum have lost their data. */
export function pairOf(write: number, read: number, lost: number): SetPair {
  const held = clearHighestBits(write, lost)
  return { write: maskToIndices(write), lost: maskToIndices(write ^ held), read: maskToIndices(read) }
}

/** Returns the replicas that are in both quorums. */
export const shared = ({ write, read }: SetPair): number[] => write.filter((i) => read.includes(i))

/** Returns the replicas that are in both quorums and still have the value. */
export const meeting = (pair: SetPair): number[] => shared(pair).filter((i) => !pair.lost.includes(i))

export const replicaName = (index: number): string => `N${index + 1}`

/** Further names are shown only as a count. */
const MOST = 4

/** `N1`, `N1 and N3`, `N1, N2, N3 and 9 more`. */
export function namesText(indices: readonly number[]): string {
  const names = indices.map(replicaName)
  const shown = names.length > MOST ? [...names.slice(0, MOST - 1), `${names.length - MOST + 1} more`] : names
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`
}

/** Explains whether a read with this pair of quorums sees the write, and why. */
export function pairText(pair: SetPair): string {
  const both = shared(pair)
  const left = meeting(pair)

  if (both.length === 0) return 'The quorums do not overlap, so the read is stale.'
  if (left.length === 0) {
    const holds = both.length === 1 ? 'that replica has lost its disk' : 'those replicas have lost their disks'
    return `The quorums overlap in ${namesText(both)}, but ${holds}, so the read is stale.`
  }
  if (left.length === both.length) return `The quorums overlap in ${namesText(both)}, so the read sees the write.`
  return `The quorums overlap in ${namesText(both)}. The value survives on ${namesText(left)}, so the read sees the write.`
}

/** Describes the guarantee that holds for all quorum pairs of a system. */
export function systemText({ n, w, r, lost }: System, staleShare: string): string {
  const least = w + r - n
  const copies = lost === 1 ? '1 lost disk' : `${lost} lost disks`
  if (least <= 0) {
    const after = lost === 0 ? '' : ` with ${copies}`
    return `W + R ≤ N, so the quorums are not guaranteed to overlap. The chance of a stale read${after} is ${staleShare}.`
  }
  const all = `W + R > N, so every read quorum overlaps every write quorum in at least ${formatQuorumCount(least, 'replica')}`
  if (lost === 0) return `${all}. A read sees every completed write, unless a replica loses its data.`
  if (lost < least)
    return `${all}. With ${copies}, the value survives on at least ${least - lost} of the shared replicas, so no read is stale.`
  return `${all}. With ${copies}, this overlap is too small: the chance of a stale read is ${staleShare}.`
}
