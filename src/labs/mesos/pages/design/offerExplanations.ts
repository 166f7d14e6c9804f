import { formatCount } from '../../../../engine/text/plural.ts'
import {
  EXAMPLE_RESOURCE_KINDS,
  type ExampleOffer,
  type FrameworkWithOneTaskSize,
  MANUAL_OFFER_CLUSTER,
  measureFrameworkByRule,
} from '../../../../page-models/mesos/design/manualOffers.ts'
import type { ExampleAllocationRule } from '../../../../page-models/mesos/design/urlState.ts'
import { formatResourceShare } from '../../../../protocols/mesos/resources.ts'
import { formatAmountInWords } from '../../text.ts'

const RULE_MEASURE_NAMES = { sum: 'sum of shares', drf: 'larger share' }

export function formatRuleMeasure(rule: ExampleAllocationRule, framework: FrameworkWithOneTaskSize): string {
  const value = measureFrameworkByRule(rule, framework)
  return rule === 'turns' ? String(value) : formatResourceShare(value)
}

const otherOf = ({ served, before }: ExampleOffer) => before.find((one) => one !== served) as FrameworkWithOneTaskSize

/** Says why the rule picks the framework, with the two numbers that it compares. */
export function explainExampleOffer(rule: ExampleAllocationRule, offer: ExampleOffer): string {
  const [served, other] = [offer.served, otherOf(offer)]
  const [own, others] = [formatRuleMeasure(rule, served), formatRuleMeasure(rule, other)]
  if (!other.fits) return `${other.name}’s next task does not fit, so ${served.name} gets the offer.`
  if (rule === 'turns') return `It is ${served.name}’s turn.`
  return own === others
    ? `The ${RULE_MEASURE_NAMES[rule]} is ${own} for both frameworks, and ${served.name} wins the tie.`
    : `${served.name} gets the offer, because its ${RULE_MEASURE_NAMES[rule]} is ${own} and ${other.name}’s is ${others}.`
}

/** Says why the rule made an unfair offer, and which resource the losing framework then lacks. */
export function explainUnfairOffer(rule: ExampleAllocationRule, offer: ExampleOffer): string {
  const [served, loser] = [offer.served, otherOf(offer)]
  const leftOf = (kind: keyof typeof MANUAL_OFFER_CLUSTER) =>
    MANUAL_OFFER_CLUSTER[kind] - served.held[kind] - served.task[kind]
  const kind = EXAMPLE_RESOURCE_KINDS.find((one) => leftOf(one) < loser.fixed * loser.task[one]) ?? 'cpus'
  const [left, needed] = [leftOf(kind), loser.fixed * loser.task[kind]].map((one) => formatAmountInWords(kind, one))
  return `${explainExampleOffer(rule, offer)} That leaves ${left} for ${loser.name}, which needs ${needed} for ${formatCount(loser.fixed, 'task')}.`
}

/** Says why the user's offer did not follow DRF. */
export function explainManualMistake(offer: ExampleOffer): string {
  const [served, other] = [offer.served, otherOf(offer)]
  return `You served ${served.name} at a dominant share of ${formatResourceShare(served.share)}, but ${other.name} had only ${formatResourceShare(other.share)}.`
}
