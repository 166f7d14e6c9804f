import type { AllocatorName } from '../config.ts'
import { amountOf, KINDS, type Kind, percent, type Resources } from '../resources.ts'

/** What the allocation module compares: a framework, or a role. */
export interface Candidate {
  readonly name: string
  readonly figure: number
  readonly allocations: number
  readonly weight: number
}

/** How a framework stands with the allocation module, and the figure that it goes by: the smallest is next. */
export interface Standing {
  readonly framework: string
  readonly allocated: Resources
  /** The largest of its shares of the whole, 0..1, and the kind of resource that it is a share of. */
  readonly dominant: number
  readonly resource: Kind
  readonly figure: number
  /** Among the frameworks of its role. */
  readonly weight: number
  /** How many agents' resources it was offered so far. */
  readonly allocations: number
  /** The roles that it is in, from the one at the top down. They are compared before their frameworks are. */
  readonly roles: readonly Candidate[]
}

/** How a master decides whom to offer to (NSDI 2011, section 3.2.1: the allocation module is pluggable). */
export interface AllocationModule {
  /** The words on screen. */
  readonly title: string
  /** The line of the listing. */
  readonly line: string
  /** What the figure is, as in "the smallest dominant share". */
  readonly criterion: string
  /** `rank`: the place in the scenario's list, from 0. */
  figure(allocated: Resources, weight: number, rank: number, total: Resources): number
  /** The figure as it is said: "20%". */
  words(figure: number): string
}

const shareOf = (part: Resources, total: Resources, kind: Kind) =>
  amountOf(total, kind) === 0 ? 0 : amountOf(part, kind) / amountOf(total, kind)

/** The allocation modules that a scenario can choose. */
export const allocators: Readonly<Record<AllocatorName, AllocationModule>> = {
  /** Dominant Resource Fairness, weighted (Ghodsi et al., NSDI 2011, sections 4.1 and 4.3). */
  drf: {
    title: 'dominant share',
    line: 'f = lowest dominant share (DRF)',
    criterion: 'the lowest dominant share',
    figure: (allocated, weight, _rank, total) => comparable(dominantShare(allocated, total).dominant / weight),
    words: percent,
  },
  /** Fair shares of one kind of resource, the CPUs; memory is not looked at. */
  fair: {
    title: 'CPU share',
    line: 'f = lowest CPU share',
    criterion: 'the lowest CPU share',
    figure: (allocated, weight, _rank, total) => comparable(shareOf(allocated, total, 'cpus') / weight),
    words: percent,
  },
  /** A fixed order: that of the scenario's list. */
  priority: {
    title: 'strict priority',
    line: 'f = highest priority',
    criterion: 'the highest priority',
    figure: (_allocated, _weight, rank) => rank,
    words: (figure) => `rank ${figure + 1}`,
  },
}

/** Equal shares are equal figures, whatever the last bits of their divisions are: 4/18 and 2/9. */
const comparable = (figure: number) => Math.round(figure * 1e9) / 1e9

/** The largest of the shares of `allocated` in `total`; of equal ones, the first kind. */
export function dominantShare(allocated: Resources, total: Resources): { dominant: number; resource: Kind } {
  let [resource, dominant]: [Kind, number] = [KINDS[0], shareOf(allocated, total, KINDS[0])]
  for (const kind of KINDS) {
    const share = shareOf(allocated, total, kind)
    if (share > dominant) [resource, dominant] = [kind, share]
  }
  return { dominant, resource }
}
