import { membersOf, withoutLast } from '../../../protocols/quorum/subsets.ts'
import { counted } from '../../../protocols/quorum/words.ts'
import type { System } from './figures.ts'

/** One write set beside one read set. Replicas are indices from 0. */
export interface SetPair {
  readonly write: readonly number[]
  /** Members of the write set that have lost their copy. */
  readonly lost: readonly number[]
  readonly read: readonly number[]
}

/** The pair with the least overlap: the write set from the left, the read set from the right. */
export function leastOverlap({ n, w, r, lost }: Omit<System, 'p'>): SetPair {
  const from = (first: number, count: number) => Array.from({ length: count }, (_, i) => first + i)
  return { write: from(0, w), lost: from(w - lost, lost), read: from(n - r, r) }
}

/** A pair of sets that are given as bits; the last members of the write set have lost their copies. */
export function pairOf(write: number, read: number, lost: number): SetPair {
  const held = withoutLast(write, lost)
  return { write: membersOf(write), lost: membersOf(write ^ held), read: membersOf(read) }
}

/** The replicas in both sets. */
export const shared = ({ write, read }: SetPair): number[] => write.filter((i) => read.includes(i))

/** The replicas in both sets that hold the value still. */
export const meeting = (pair: SetPair): number[] => shared(pair).filter((i) => !pair.lost.includes(i))

export const replicaName = (index: number): string => `N${index + 1}`

/** More names than these are counted. */
const MOST = 4

/** `N1`, `N1 and N3`, `N1, N2, N3 and 9 more`. */
export function namesText(indices: readonly number[]): string {
  const names = indices.map(replicaName)
  const shown = names.length > MOST ? [...names.slice(0, MOST - 1), `${names.length - MOST + 1} more`] : names
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`
}

/** What comes of a pair, and why. */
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

/** What all pairs of a system have in common. */
export function systemText({ n, w, r, lost }: System, staleShare: string): string {
  const least = w + r - n
  const copies = lost === 1 ? '1 lost disk' : `${lost} lost disks`
  if (least <= 0) {
    const after = lost === 0 ? '' : ` with ${copies}`
    return `W + R ≤ N, so the quorums are not guaranteed to overlap. The chance of a stale read${after} is ${staleShare}.`
  }
  const all = `W + R > N, so every read quorum overlaps every write quorum in at least ${counted(least, 'replica')}`
  if (lost === 0) return `${all}. A read sees every completed write, unless a replica loses its data.`
  if (lost < least)
    return `${all}. With ${copies}, the value survives on at least ${least - lost} of the shared replicas, so no read is stale.`
  return `${all}. With ${copies}, this overlap is too small: the chance of a stale read is ${staleShare}.`
}
