import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { countPairs, missProbability } from '../../../protocols/quorum/subsets.ts'
import { counted } from '../../../protocols/quorum/words.ts'

/** All pairs of sets are counted one by one up to this N; beyond it the formula says the same. */
const COUNTED = 7

const LIST = new Intl.ListFormat('en-GB')

/** What the promise of overlapping sets depends on besides their sizes, as far as a scenario leaves it open. */
export function conditionsOf({ config, actions }: Pick<Scenario, 'config' | 'actions'>): string[] {
  const { sloppy, unreachable } = config as QuorumConfig
  return [
    ...(sloppy ? ['no fallback node is used'] : []),
    ...(unreachable === 'answerLocal' ? ['every operation reaches its quorum'] : []),
    ...(actions.some(({ do: verb }) => verb === 'wipe') ? ['no replica loses its disk'] : []),
  ]
}

/** What the sizes promise, in words; `conditions`: as long as what holds. */
export function verdictText(n: number, w: number, r: number, conditions: readonly string[] = []): string {
  const shared = w + r - n
  if (shared > 0 && conditions.length > 0) return `W + R > N: reads see the latest write if ${LIST.format(conditions)}.`
  if (shared > 0) return `W + R > N: the quorums overlap in at least ${counted(shared, 'replica')}.`
  return 'W + R ≤ N: overlap is not guaranteed, so a read can be stale.'
}

/** Where the chance of the chosen sizes comes from: the pairs of sets as counted, and the formula. */
export function missText(n: number, w: number, r: number): string {
  const chance = percentText(missProbability(n, w, r))
  if (n > COUNTED) return `C(N − W, R) / C(N, R) = C(${n - w}, ${r}) / C(${n}, ${r}) = ${chance}`
  const { pairs, apart } = countPairs(n, w, r)
  return `No overlap in ${apart.toLocaleString('en')} of ${pairs.toLocaleString('en')} quorum pairs: C(${n - w}, ${r}) / C(${n}, ${r}) = ${chance}`
}

/** A chance in whole percent; less than half of one is not nothing. */
export function percentText(probability: number): string {
  if (probability === 0) return '0%'
  const percent = 100 * probability
  return percent < 0.5 ? '<1%' : `${Math.round(percent)}%`
}
