import { formatCount, formatWithSeparators, LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { countQuorumPairs, probabilityOfDisjointQuorums } from '../../../protocols/quorum/combinatorics.ts'
import type { QuorumScenario } from '../../../protocols/quorum/config.ts'

/** Up to this N, all quorum pairs are enumerated. For larger N, the formula gives the same result. */
const MAX_ENUMERATED_N = 7

/** A lost disk or a wrong clock makes a read stale although the quorums overlap. */
export const FRESH_READ_ASSUMPTIONS = 'if no disk is lost and the clocks are correct'

/** The risk that the majority rule, W > N/2, removes. */
export const MINORITY_WRITE_RISK = 'both sides of a network partition may accept conflicting writes'

/** Returns the additional conditions that the W + R > N guarantee needs in this scenario. */
export function listConditionsForFreshReads({ config, actions }: Pick<QuorumScenario, 'config' | 'actions'>): string[] {
  const { sloppy, unreachable } = config
  return [
    ...(sloppy ? ['no fallback node is used'] : []),
    ...(unreachable === 'answerLocal' ? ['every operation reaches its quorum'] : []),
    ...(actions.some(({ do: verb }) => verb === 'wipe') ? ['no replica loses its disk'] : []),
    ...(actions.some(({ do: verb }) => verb === 'clockSkew') ? ['all clocks are correct'] : []),
  ]
}

/** Says whether N, W and R guarantee fresh reads. `conditions` lists further requirements of that guarantee. */
export function describeQuorumGuarantee(n: number, w: number, r: number, conditions: readonly string[] = []): string {
  const shared = w + r - n
  if (shared > 0 && conditions.length > 0)
    return `W + R > N: reads see the latest write if ${LIST_WITHOUT_SERIAL_COMMA.format(conditions)}.`
  if (shared > 0) return `W + R > N: the quorums overlap in at least ${formatCount(shared, 'replica')}.`
  return 'W + R ≤ N: overlap is not guaranteed, so a read can be stale.'
}

/** Like `describeQuorumGuarantee`, for weighted voting. */
export function describeWeightedQuorumGuarantee(isGuaranteed: boolean, conditions: readonly string[]): string {
  if (!isGuaranteed) return 'W + R ≤ total votes: this rule does not guarantee an overlap.'
  return `W + R > total votes: ${conditions.length > 0 ? `reads see the latest write if ${LIST_WITHOUT_SERIAL_COMMA.format(conditions)}` : 'the quorums always overlap'}.`
}

/** Explains the chance of a stale read with the count of non-overlapping quorum pairs and the formula. */
export function explainStaleReadChance(n: number, w: number, r: number): string {
  const chance = formatWholePercent(probabilityOfDisjointQuorums(n, w, r))
  if (n > MAX_ENUMERATED_N) return `C(N − W, R) / C(N, R) = C(${n - w}, ${r}) / C(${n}, ${r}) = ${chance}`
  const { pairs, apart } = countQuorumPairs(n, w, r)
  return `No overlap in ${formatWithSeparators(apart)} of ${formatWithSeparators(pairs)} quorum pairs: C(${n - w}, ${r}) / C(${n}, ${r}) = ${chance}`
}

/** Formats a probability as a whole percentage. A small nonzero value becomes "<1%". */
export function formatWholePercent(probability: number): string {
  if (probability === 0) return '0%'
  const percent = 100 * probability
  return percent < 0.5 ? '<1%' : `${Math.round(percent)}%`
}
