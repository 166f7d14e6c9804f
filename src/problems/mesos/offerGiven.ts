import { distinctItems } from '../../engine/text/collections.ts'
import { quoteUserInput } from '../../engine/text/parsedInput.ts'
import { parsePastedInteger } from '../../engine/text/pastedList.ts'
import { formatResourcesWithoutBrackets, type ResourcesOnAgent } from '../../protocols/mesos/resources.ts'
import type { ProblemFieldReader, ProblemFieldTexts } from '../definition.ts'
import { readProblemFieldText, refuseRepeatedName } from '../namedRows.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'
import type { ClusterAgent } from './cluster.ts'

/** The tasks that a reply launches. A reply without tasks declines the offer. */
export type PlannedReply = readonly ResourcesOnAgent[]

export interface OfferGiven {
  /** The free resources that the master offers to framework A. */
  readonly offer: readonly ResourcesOnAgent[]
  /** The replies to check. Each one answers the same offer. */
  readonly replies: readonly PlannedReply[]
  /** The reply that framework A finally sends. */
  readonly sent: PlannedReply
}

const MAX_ITEMS = 6
const AMOUNT_RANGE = { min: 1, max: 999 }
const AMOUNTS_ON_AGENT = /^S(\d{1,2})\s*:?\s+([\d.]+) *(?:CPUs?|cores?)?[\s,]+(?:and )?([\d.]+) *(?:GB)?$/i

export const compareAgentNames = (a: string, b: string): number => Number(a.slice(1)) - Number(b.slice(1))

/** Returns the agents that a reply names although the offer lacks them. Framework B uses all their resources. */
export const listBusyAgents = ({ offer, replies, sent }: OfferGiven): string[] =>
  distinctItems([...replies.flat(), ...sent].map(({ agent }) => agent)).filter((agent) =>
    offer.every((part) => part.agent !== agent),
  )

export function formatOfferGiven({ offer, replies, sent }: OfferGiven) {
  const formatPart = (part: ResourcesOnAgent) => `${part.agent}: ${formatResourcesWithoutBrackets(part)}`
  const formatReply = (reply: PlannedReply) => reply.map(formatPart).join(' + ') || 'decline'
  return {
    offer: offer.map(formatPart).join('\n'),
    replies: replies.map(formatReply).join('\n'),
    sent: formatReply(sent),
  }
}

/** Offers the cluster's agents, if the offer's syntax can express them. One reply fits exactly, and one is too large. */
export function proposeOfferOfAgents(agents: readonly ClusterAgent[]): ProblemFieldTexts {
  const isExpressible = (amount: number) => Number.isInteger(amount) && amount < AMOUNT_RANGE.max
  const offer = agents.slice(0, MAX_ITEMS).map(({ name, cpus, mem_gb }) => ({ agent: name, cpus, mem_gb }))
  const [first] = offer
  if (
    !first ||
    !offer.every(({ agent, cpus, mem_gb }) => /^S\d{1,2}$/.test(agent) && [cpus, mem_gb].every(isExpressible))
  )
    return {}
  const replies = [[first], [{ ...first, cpus: first.cpus + 1 }], []]
  return formatOfferGiven({ offer, replies, sent: [{ ...first, cpus: 1, mem_gb: 1 }] })
}

export function readOfferGiven(fields: ProblemFieldReader): OfferGiven {
  const split = (field: string, text: string, separator: RegExp, noun: string) => {
    const items = text.split(separator).flatMap((item) => item.trim() || [])
    if (items.length < 1 || items.length > MAX_ITEMS) fields.refuse(field, `Enter 1 to ${MAX_ITEMS} ${noun}.`)
    return items
  }
  const readLines = (field: string, noun: string) => split(field, readProblemFieldText(fields, field), /[;\n]/, noun)
  const readPart = (field: string, text: string): ResourcesOnAgent => {
    const [, number, cpus = '', mem_gb = ''] = AMOUNTS_ON_AGENT.exec(text.replace(':', ': ')) ?? []
    if (number === undefined) fields.refuse(field, `Write ${quoteUserInput(text)} in the form “S1: 2 CPUs, 4 GB”.`)
    const readAmount = (amount: string) => fields.read(field, () => parsePastedInteger(amount, AMOUNT_RANGE))
    return { agent: `S${number}`, cpus: readAmount(cpus), mem_gb: readAmount(mem_gb) }
  }
  const readReply = (field: string, text: string): PlannedReply =>
    /^\s*decline\s*$/i.test(text) ? [] : split(field, text, /\+/, 'tasks').map((task) => readPart(field, task))
  const offer = readLines('offer', 'agents').map((line) => readPart('offer', line))
  refuseRepeatedName(
    fields,
    'offer',
    offer.map(({ agent }) => agent),
  )
  return {
    offer,
    replies: readLines('replies', 'replies').map((line) => readReply('replies', line)),
    sent: readReply('sent', readProblemFieldText(fields, 'sent')),
  }
}

/** Draws four replies, of which one to three break a rule. Each reply tests another rule. */
export function generateOfferGiven(random: ProblemRandomGenerator): OfferGiven {
  const [first, second, busy] = random.shuffle(['S1', 'S2', 'S3']) as [string, string, string]
  const drawAgent = (agent: string) => ({ agent, cpus: random.integer(4, 8), mem_gb: 2 * random.integer(3, 8) })
  const [a, b] = [drawAgent(first), drawAgent(second)]
  const smallTask = (agent: string) => ({ agent, cpus: random.integer(1, 2), mem_gb: random.integer(1, 3) })
  const larger = a.cpus > b.cpus ? a : b
  const allowed = [[], [smallTask(first), smallTask(first)], [smallTask(first), smallTask(second)], [b]]
  const forbidden = [
    [smallTask(busy)],
    [{ ...smallTask(larger.agent), cpus: larger.cpus + random.integer(1, 3) }],
    [{ ...smallTask(second), mem_gb: b.mem_gb + random.integer(1, 4) }],
    [a.cpus - 1, random.integer(2, 3)].map((cpus) => ({ ...smallTask(first), cpus })),
  ]
  const count = random.integer(1, 3)
  return {
    offer: first < second ? [a, b] : [b, a],
    replies: random.shuffle([...random.shuffle(allowed).slice(count), ...random.shuffle(forbidden).slice(0, count)]),
    sent: [{ ...smallTask(random.pick([first, second])), cpus: 3 }],
  }
}
