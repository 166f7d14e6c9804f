import { formatCount } from '../../engine/text/plural.ts'
import { sumOfField } from '../../protocols/collections.ts'
import {
  formatResourcesInWords as inWords,
  type ResourcesOnAgent,
  resourcesFit,
  sumResources,
  sumResourcesByAgent,
} from '../../protocols/mesos/resources.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import { createKnownMistakeExplainer, createNumberInput, type ProblemPart } from '../problem.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { drawNodeStateTable } from '../stateTable.ts'
import { proposeOnAgents } from './clusterSystem.ts'
import {
  compareAgentNames,
  formatOfferGiven,
  generateOfferGiven,
  listBusyAgents,
  type OfferGiven,
  type PlannedReply,
  proposeOfferOfAgents,
  readOfferGiven,
} from './offerGiven.ts'
import { simulateOfferReplies } from './offerRun.ts'

const HINT =
  'A task runs on one agent, and the tasks on an agent must fit together into the offer of that agent. A framework may decline any part of an offer.'
const RULES = `Framework A has waiting tasks of every size. Check each reply on its own, against the whole offer. ${HINT}`

/** Asks which replies to a resource offer the master allows, and what it can offer next. */
export const offerRepliesProblem: ProblemDefinition<OfferGiven> = {
  fields: {
    offer: { label: 'Offer: one agent on each line', lines: 4, width: 220 },
    replies: { label: 'Replies to check: one on each line', lines: 4, width: 340, refersTo: 'offer' },
    sent: { label: 'Reply that is sent', width: 220, refersTo: 'offer' },
  },
  help: 'Write an agent or a task as “S1: 2 CPUs, 4 GB”. A reply is “decline”, or its tasks joined by “+”.',
  propose: proposeOnAgents(proposeOfferOfAgents),
  parse: readOfferGiven,
  format: formatOfferGiven,
  generate: generateOfferGiven,
  solve,
}

const describeOnAgent = (part: ResourcesOnAgent) => `${inWords(part)} on ${part.agent}`

/** Returns a phrase that follows "may" or "decides to". */
function describeReply(reply: PlannedReply): string {
  if (reply.length === 0) return 'decline the whole offer'
  const tasks = reply.length === 1 ? 'a task' : `${reply.length} tasks`
  return `launch ${tasks} with ${reply.map(describeOnAgent).join(' and ')}`
}

function explainAllowedReply(reply: PlannedReply): string {
  if (reply.length === 0)
    return 'A framework may decline an offer even if its tasks fit, for example to wait for the agent that stores its input.'
  const used = [...sumResourcesByAgent(reply)].map(([agent, sum]) => describeOnAgent({ ...sum, agent }))
  return `The reply uses ${used.join(', and ')}, which the offer contains. The framework, not the master, chooses the agents and the amounts.`
}

/** Returns the rule that a reply breaks, and the mistake of a student who allows that reply. */
function explainRejectedReply(reply: PlannedReply, { offer }: OfferGiven): [reason: string, mistake?: string] {
  for (const [agent, needed] of sumResourcesByAgent(reply)) {
    const offered = offer.find((part) => part.agent === agent)
    if (offered === undefined)
      return [
        `The master rejects the task on ${agent}, because ${agent} is not in the offer.`,
        'A framework cannot ask for an agent. It can only wait until the master offers that agent.',
      ]
    if (resourcesFit(needed, offered)) continue
    const reason = `The master rejects a task, because the reply needs ${inWords(needed)} on ${agent}, but the offer has only ${inWords(offered)} there.`
    if (reply.every((task) => task.agent !== agent || resourcesFit(task, offered)))
      return [reason, 'Each task fits alone, but tasks on the same agent must fit together.']
    if (needed.cpus <= offered.cpus) return [reason, 'The CPUs are enough, but a task needs its memory too.']
    return resourcesFit(needed, sumResources(offer))
      ? [reason, 'The whole offer is large enough, but a task cannot combine the resources of several agents.']
      : [reason]
  }
  return ['The master rejects a task of this reply.']
}

function solve(given: OfferGiven): SolvedProblem {
  const { offer, sent } = given
  const { document, verdicts, next } = simulateOfferReplies(given)
  const replyParts = verdicts.map(({ reply, isAllowed, at }) => {
    const [explanation, mistake] = isAllowed ? [explainAllowedReply(reply)] : explainRejectedReply(reply, given)
    return {
      label: `May A ${describeReply(reply)}?`,
      input: { kind: 'choice', options: ['Yes', 'No'] },
      expected: isAllowed ? 'Yes' : 'No',
      explanation,
      diagnose: () => mistake,
      at,
    } satisfies ProblemPart
  })
  const nextCpus = sumOfField(Object.values(next.resources), 'cpus')
  const unusedAgents = offer.filter(({ agent }) => sent.every((task) => task.agent !== agent))
  const nextPart = {
    label: `Framework A decides to ${describeReply(sent)}. How many CPUs can the master now offer to B?`,
    input: createNumberInput({ units: ['CPU', 'core', 'vCPU'] }),
    expected: nextCpus,
    explanation: `Framework A keeps only the resources of its launched tasks. The master takes back the rest, and offers ${formatCount(nextCpus, 'CPU')} to framework B.`,
    diagnose: createKnownMistakeExplainer([
      [0, 'A framework does not keep the part of an offer that it leaves unused.'],
      [
        sumOfField(unusedAgents, 'cpus'),
        'Two frameworks can share an agent, so the rest of a used agent is offered too.',
      ],
      [sumOfField(offer, 'cpus'), 'The CPUs of a running task are not free, so the master cannot offer them.'],
    ]),
    at: next.at,
  } satisfies ProblemPart

  const busy = listBusyAgents(given)
  const description = [
    `The Mesos master offers framework A ${offer.map(describeOnAgent).join(', and ')}.`,
    ...(busy.length > 0 ? [`Framework B uses all of ${joinItemsWithAnd(busy)}.`] : []),
  ].join(' ')
  const headline = 'The master sends this resource offer to framework A. Which replies are allowed?'
  const parts = [...replyParts, nextPart]
  return {
    headline,
    rules: RULES,
    hints: [HINT],
    prompt: `${description} ${RULES} ${parts.map(({ label }) => label).join(' ')}`,
    given,
    answer: { allowed: verdicts.map(({ isAllowed }) => isAllowed), nextCpus },
    scenario: {
      ...document,
      beats: [...verdicts, next].map(({ at, check }, i) => ({
        at,
        label: i < replyParts.length ? `Reply ${i + 1}` : 'Offer to B',
        claim: parts[i]?.explanation,
        check,
      })),
    },
    partsTitle: 'Replies of framework A',
    parts,
    worked: {
      headline: `The master allows *${verdicts.filter(({ isAllowed }) => isAllowed).length} of ${formatCount(verdicts.length, 'reply', 'replies')}*. After the reply that is sent, it can offer *${formatCount(nextCpus, 'CPU')}* to framework B.`,
    },
    draw: (submitted) =>
      drawNodeStateTable({
        headings: ['CPUs', 'Memory'],
        cellWidth: 84,
        rows: [
          ...offer.map(({ agent, cpus, mem_gb }) => ({
            name: agent,
            cells: [{ text: cpus }, { text: `${mem_gb} GB` }],
            note: submitted ? `${formatCount(next.resources[agent]?.cpus ?? 0, 'CPU')} left for B` : 'offered to A',
          })),
          ...busy.map((name) => ({ name, cells: [{ text: 0 }, { text: '0 GB' }], isAbsent: true, note: 'used by B' })),
        ].sort((a, b) => compareAgentNames(a.name, b.name)),
        captions: ['The boxes show the free resources of each agent.'],
        description,
      }),
  }
}
