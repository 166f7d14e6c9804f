import { findByName } from '../../../../engine/text/collections.ts'
import { formatCount } from '../../../../engine/text/plural.ts'
import {
  EXAMPLE_RESOURCE_KINDS,
  type ExampleAllocation,
  type ExampleOffer,
  type FrameworkWithOneTaskSize,
  fillClusterByRule,
  MANUAL_OFFER_CLUSTER,
  measureFrameworkByRule,
} from '../../../../page-models/mesos/design/manualOffers.ts'
import type { ExampleAllocationRule } from '../../../../page-models/mesos/design/urlState.ts'
import { formatResourceShare } from '../../../../protocols/mesos/resources.ts'
import { formatAmountInWords } from '../../text.ts'

const RULE_MEASURE_NAMES = { sum: 'sum of shares', drf: 'dominant share' }

/** Keeps half a percent, because 37.5% and 62.5% would both be rounded up and add up to 101%. */
export const formatExampleShare = (share: number): string =>
  Math.round(1000 * share) % 10 === 5 ? `${(100 * share).toFixed(1)}%` : formatResourceShare(share)

export function formatRuleMeasure(rule: ExampleAllocationRule, framework: FrameworkWithOneTaskSize): string {
  const value = measureFrameworkByRule(rule, framework)
  return rule === 'turns' ? String(value) : formatExampleShare(value)
}

const otherOf = ({ served, before }: ExampleOffer) => before.find((one) => one !== served) as FrameworkWithOneTaskSize

/** Says why the rule picks the framework. A task that does not fit is the reason only if it overrides the rule. */
export function explainExampleOffer(rule: ExampleAllocationRule, offer: ExampleOffer): string {
  const [served, other] = [offer.served, otherOf(offer)]
  const [own, others] = [formatRuleMeasure(rule, served), formatRuleMeasure(rule, other)]
  if (isDecidedByFit(rule, offer)) return `${other.name}’s next task does not fit, so ${served.name} gets the offer.`
  if (rule === 'turns') return `It is ${served.name}’s turn.`
  return own === others
    ? `The ${RULE_MEASURE_NAMES[rule]} is ${own} for both frameworks, and ${served.name} wins the tie.`
    : `${served.name} gets the offer, because its ${RULE_MEASURE_NAMES[rule]} is ${own} and ${other.name}’s is ${others}.`
}

const isDecidedByFit = (rule: ExampleAllocationRule, offer: ExampleOffer) =>
  !otherOf(offer).fits && measureFrameworkByRule(rule, otherOf(offer)) <= measureFrameworkByRule(rule, offer.served)

/** Says how an offer of DRF protects a fixed half. Returns an empty text if the half is not at stake. */
export function explainProtectedHalf(offer: ExampleOffer): string {
  const [served, other] = [offer.served, otherOf(offer)]
  const missing = served.fixed - served.tasks
  return missing > 0 && other.fits && other.tasks >= other.fixed
    ? ` ${served.name}’s half still fits ${formatCount(missing, 'task')}, while ${other.name}’s next task would cross the line.`
    : ''
}

/** Says which resource the losing framework lacks after an unfair offer. */
export function explainUnfairOffer(offer: ExampleOffer): string {
  const [served, loser] = [offer.served, otherOf(offer)]
  const leftOf = (kind: keyof typeof MANUAL_OFFER_CLUSTER) =>
    MANUAL_OFFER_CLUSTER[kind] - served.held[kind] - served.task[kind]
  const kind = EXAMPLE_RESOURCE_KINDS.find((one) => leftOf(one) < loser.fixed * loser.task[one]) ?? 'cpus'
  const [left, needed] = [leftOf(kind), loser.fixed * loser.task[kind]].map((one) => formatAmountInWords(kind, one))
  return `This offer leaves ${left} for ${loser.name}, which needs ${needed} for ${formatCount(loser.fixed, 'task')}.`
}

/** Explains an unfair result of the sum of shares: which framework loses, which gains, and what the master compared. */
export function explainSumCounterexample({ frameworks, offers }: ExampleAllocation, mistake: ExampleOffer) {
  const [served, loser] = [mistake.served, otherOf(mistake)]
  const compareWithHalf = ({ name, fixed }: FrameworkWithOneTaskSize) =>
    formatCount(Math.abs((findByName(frameworks, name)?.tasks ?? 0) - fixed), 'task')
  const formatSum = ({ name, held }: FrameworkWithOneTaskSize) =>
    `${name}’s ${EXAMPLE_RESOURCE_KINDS.map((kind) => formatExampleShare(held[kind] / MANUAL_OFFER_CLUSTER[kind])).join(' + ')}`
  const isTie = formatRuleMeasure('sum', served) === formatRuleMeasure('sum', loser)
  const reason = isDecidedByFit('sum', mistake)
    ? `${loser.name}’s next task did not fit`
    : `${formatSum(served)} (CPUs + memory) ${isTie ? 'won a tie with' : 'was less than'} ${formatSum(loser)}`
  return {
    title: `Counterexample found: ${loser.name} loses ${compareWithHalf(loser)}, and ${served.name} gains ${compareWithHalf(served)}.`,
    text: `Offer ${offers.indexOf(mistake) + 1} went to ${served.name}, because ${reason}. ${explainUnfairOffer(mistake)}`,
    isWrong: true,
  }
}

/** Says how DRF repairs a counterexample to the sum. Returns undefined for other task sizes. */
export function explainRepairedCounterexample({ frameworks: [hadoop, pregel], offers }: ExampleAllocation) {
  const withSum = hadoop && pregel && fillClusterByRule('sum', [hadoop.task, pregel.task])
  const loser = withSum?.counts.find(({ name }) => name === withSum.loser)
  const i = offers.findIndex(({ served }, j) => served.name !== withSum?.offers[j]?.served.name)
  const tasks = [hadoop, pregel].find((one) => one?.name === loser?.name)?.tasks
  if (!loser || !offers[i]) return undefined
  return {
    title: `${loser.name} runs ${tasks} tasks, but only ${loser.shared} with the sum.`,
    text: `The rules first differ at offer ${i + 1}. ${explainExampleOffer('drf', offers[i])}`,
  }
}

/** Compares the shares before the user's offer. It uses the past tense, because the bars show the shares after it. */
export function explainManualOffer(offer: ExampleOffer): string {
  const [served, other] = [offer.served, otherOf(offer)]
  if (isDecidedByFit('drf', offer)) return `${other.name}’s next task did not fit, so you served ${served.name}.`
  const [own, others] = [served, other].map(({ share }) => formatExampleShare(share))
  return other.share < served.share
    ? `You served ${served.name} at a dominant share of ${own}, but ${other.name} had only ${others}.`
    : `Before this offer, ${served.name}’s dominant share was ${own}, and ${other.name}’s was ${others}.`
}
