import { narratedMesosProtocol } from '../../narration/mesos/protocol.ts'
import { leadingMasterState } from '../../protocols/mesos/leader.ts'
import { getMesosOperationsAbout } from '../../protocols/mesos/result.ts'
import { createProblemScenarioHeader, listObservedSteps } from '../observedRun.ts'
import { compareAgentNames, listBusyAgents, type OfferGiven, type PlannedReply } from './offerGiven.ts'

/** Longer than the run, so that the master makes an offer only when a framework asks for one. */
const NEVER_S = 1000
const BUSY_AGENT = { cpus: 4, mem_gb: 8 }

const toReplyAction = (launches: readonly object[]) =>
  launches.length > 0 ? { do: 'accept', framework: 'A', launches } : { do: 'decline', framework: 'A' }

/**
 * Lets framework A send every reply to the master, which launches or rejects its tasks. The launched tasks then finish,
 * so that each reply answers the same offer. After the last reply, framework B asks for an offer.
 */
export function simulateOfferReplies(given: OfferGiven) {
  const busy = listBusyAgents(given).map((agent) => ({ agent, ...BUSY_AGENT }))
  let taskCount = 0
  const nameTasks = (reply: PlannedReply) => reply.map((task) => ({ task: `A${++taskCount}`, ...task }))
  const checked = given.replies.map(nameTasks)
  const actions = [
    { do: 'addFramework', framework: { name: 'A', policy: 'manual', suppresses: false, refuse_s: NEVER_S } },
    ...checked.flatMap((launches) => [
      toReplyAction(launches.map((launch) => ({ ...launch, duration_s: 1 }))),
      { do: 'advance', seconds: 2 },
      { do: 'revive', framework: 'A' },
    ]),
    toReplyAction(nameTasks(given.sent)),
    { do: 'revive', framework: 'B' },
  ]
  const document = {
    ...createProblemScenarioHeader('mesos', 'Replies to a resource offer'),
    config: {
      agents: [...given.offer, ...busy]
        .map(({ agent, ...resources }) => ({ name: agent, ...resources }))
        .sort((a, b) => compareAgentNames(a.name, b.name)),
      frameworks: [
        {
          name: 'B',
          refuse_s: NEVER_S,
          tasks: busy.map(({ agent }, i) => ({ name: `B${i + 1}`, ...BUSY_AGENT, prefers: [agent] })),
        },
      ],
      allocation_interval_s: NEVER_S,
    },
    actions,
  }
  const steps = listObservedSteps(narratedMesosProtocol, document, (world) => ({
    offers: getMesosOperationsAbout(world, 'offer').map(({ description, result }) => ({
      ...description,
      outcome: (result as { outcome: string } | undefined)?.outcome,
    })),
    tasks: Object.values(leadingMasterState(world).agents).flatMap(({ tasks }) => tasks.map(({ task }) => task)),
  }))
  const offersToA = (steps.at(-1)?.offers ?? []).flatMap(({ framework }, offer) => (framework === 'A' ? offer : []))
  /** Returns the step in which the master handles a reply. */
  function findVerdict(reply: number) {
    const offer = offersToA[reply] ?? -1
    const step = steps.find(({ offers }) => offers[offer]?.outcome)
    if (step === undefined) throw new Error('The master did not receive a reply.')
    return { ...step, check: [{ path: `offers.${offer}.outcome`, equals: step.offers[offer]?.outcome }] }
  }
  const verdicts = checked.map((reply, index) => {
    const { at, check, tasks } = findVerdict(index)
    return { reply, at, check, isAllowed: reply.every(({ task }) => tasks.includes(task)) }
  })
  const sent = findVerdict(checked.length)
  const step = steps.find(({ offers }) => offers.length > sent.offers.length)
  const next = { at: (step ?? sent).at, check: sent.check, resources: step?.offers.at(-1)?.resources ?? {} }
  return { document, verdicts, next }
}
