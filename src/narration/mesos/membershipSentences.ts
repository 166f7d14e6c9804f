import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { MesosMembershipFact } from '../../protocols/mesos/facts.ts'
import { AGENT_REREGISTRATION_TIMEOUT_us, MAX_MISSED_AGENT_REPORTS } from '../../protocols/mesos/master/agents.ts'
import { formatTruncatedNameList } from '../../protocols/mesos/messages.ts'
import { formatResourcesInWords } from '../../protocols/mesos/resources.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, nodeInSentence, say } from '../sentence.ts'
import { describeWaitForRegistrations } from './allocationSentences.ts'
import { formatTaskAndJobNames, masterAsSentenceSubject as master } from './phrases.ts'
import { formatMesosTask, formatMesosTaskAfterOwner, formatMesosTasks } from './taskLabels.ts'

export const mesosMembershipSentences: SentencesByFactKind<MesosMembershipFact> = {
  masterStarted: ({ isLeader }, self) => ({
    says: isLeader
      ? say`${master(self)} starts and waits for agents and frameworks to register`
      : say`${master(self)} starts as a standby, ready to take over if the leader fails`,
  }),
  leaderElected: ({ awaitedAgentCount }, self) => [
    {
      line: 'lead.ask',
      says: say`${master(self)} ${changedValueInSentence('becomes the leader')}. It has a list of the agents, but not of their tasks`,
      sends: say`asks all agents and frameworks to register again`,
    },
    ...noteIfAny(describeWaitForRegistrations(self, [], awaitedAgentCount)),
  ],
  leaderCrashed: ({ hasStandby }, self) => ({ says: describeLeadingMasterCrash(self, hasStandby) }),
  registrySent: (_, self) => ({
    says: say`${master(self)} sends its list of agents to the standby masters. This tells them that the leader is still alive`,
  }),
  registryReceived: ({ wasLeader }, self) => ({
    says: wasLeader
      ? say`${master(self)} learns of a newer leader and ${changedValueInSentence('becomes a standby')}`
      : say`${master(self)} receives the list of agents from the leader, so it knows that the leader is alive`,
  }),
  standbyKeptWaiting: (_, self) => ({
    says: say`${master(self)} checks whether it should replace the leader, and decides to remain a standby`,
  }),
  oldLeaderCorrected: ({ leader }, self) => ({
    says: say`${master(self)} receives a message from an outdated leader`,
    sends: say`tells ${nodeInSentence(leader)} that there is a newer leader`,
  }),
  oldTimerIgnored: (_, self) => ({
    says: say`${master(self)} ignores a timer left over from its earlier time as the leader`,
  }),
  ignoredByMaster({ from, reason }, self) {
    const sender = nodeInSentence(from)
    const ignored = {
      standby: 'the message, because it is only a standby',
      unregistered: say`the tasks, because framework ${sender} has not registered yet`,
      oldReport: say`an outdated report, because agent ${sender} has registered again since then`,
      oldStatusUpdate: say`the status update, because the earlier registration of agent ${sender} is no longer valid`,
      oldAccept: say`a duplicate or outdated reply from ${sender}`,
      oldDecline: 'the decline message, because the offer is no longer open',
      oldRequest: say`an outdated request from ${sender}, because it already has newer information from that framework`,
    }
    return { says: say`${master(self)} ignores ${ignored[reason]}` }
  },
  removalFailed: ({ role, name }, self) => ({
    says: say`${master(self)} cannot remove ${role} ${name}, because no such ${role} is registered`,
  }),

  agentAdmitted: ({ agent, total, free, isKnown }, self) => ({
    line: 'register.agent',
    value: formatResourcesInWords(total),
    says: say`${master(self)} ${isKnown ? 're-registers' : 'registers'} agent ${nodeInSentence(agent)}, which has ${changedValueInSentence(formatResourcesInWords(isKnown ? free : total))} free`,
    sends: say`sends ${nodeInSentence(agent)} a confirmation`,
  }),
  agentAlreadyAdmitted: ({ agent }, self) => ({
    says: say`${master(self)} has already registered agent ${nodeInSentence(agent)}`,
    sends: say`confirms the registration again`,
  }),
  agentRejected: ({ agent, mustStop }, self) => ({
    says: say`${master(self)} has already removed agent ${nodeInSentence(agent)} from the cluster`,
    sends: say`tells ${nodeInSentence(agent)} to ${mustStop ? 'shut down' : 'register again'}`,
  }),
  unknownAgentReported: ({ agent }, self) => ({
    says: say`${master(self)} receives a report from agent ${nodeInSentence(agent)}, which has not registered with it yet`,
    sends: say`asks ${nodeInSentence(agent)} to register`,
  }),
  agentSeenAlive: ({ agent }, self) => ({
    line: 'report.note',
    value: agent,
    says: say`${master(self)} receives a report from agent ${nodeInSentence(agent)}, so it knows that the agent is alive`,
  }),
  launchResent: ({ launch: { framework, task, agent } }, _, world) => ({
    line: 'accept.run',
    sends: say`resends ${nodeInSentence(framework)}’s ${formatMesosTaskAfterOwner(world, framework, task)} to agent ${nodeInSentence(agent)}`,
  }),
  executorShutdownResent: ({ agent, framework }) => ({
    sends: say`again tells agent ${nodeInSentence(agent)} to stop ${framework}’s executor`,
  }),
  statusForwarded: ({ agent, update: { framework, task, state }, isFrameworkGone }, self, world) => ({
    line: 'status.forward',
    value: `${task} ${state}`,
    says: say`${master(self)} learns that ${nodeInSentence(framework)}’s ${formatMesosTaskAfterOwner(world, framework, task)} on agent ${nodeInSentence(agent)} ${state === 'running' ? 'has started' : `is ${state}`}`,
    sends: describeForwarding(agent, framework, isFrameworkGone),
  }),
  resourcesFreed: ({ agent, update: { framework, task, state }, isFrameworkGone, job, resources }, self, world) => [
    { line: 'status.ended', value: state, outcome: true },
    {
      line: 'status.free',
      value: formatResourcesInWords(resources),
      says: say`${master(self)} frees ${changedValueInSentence(formatResourcesInWords(resources))} on agent ${nodeInSentence(agent)}, because ${nodeInSentence(framework)}’s ${formatTaskAndJobNames(formatMesosTaskAfterOwner(world, framework, task), job)} ${state === 'finished' ? 'has' : 'was'} ${state}`,
      sends: describeForwarding(agent, framework, isFrameworkGone),
    },
  ],
  acknowledgmentForwarded: ({ agent, framework }, self) => ({
    line: 'status.forward',
    says: say`${master(self)} forwards ${nodeInSentence(framework)}’s acknowledgment to agent ${nodeInSentence(agent)}`,
  }),
  agentsChecked: ({ silent }, self) =>
    silent.length > 0
      ? { line: 'watch.if', value: silent.join(', '), outcome: true }
      : {
          line: 'watch.if',
          says: say`${master(self)} checks for failed agents. No registered agent has missed ${MAX_MISSED_AGENT_REPORTS} reports, so none is marked dead`,
        },
  agentMarkedDead: ({ agent, isUnregistered }, self) => ({
    line: 'watch.drop',
    says: say`${master(self)} ${changedValueInSentence('marks')} agent ${nodeInSentence(agent)} ${changedValueInSentence('dead')}${isUnregistered ? `, because ${agent} has not registered again within ${AGENT_REREGISTRATION_TIMEOUT_us / 1e6} s` : ` after ${MAX_MISSED_AGENT_REPORTS} missed reports`}`,
  }),
  taskLostWithAgent: ({ framework, task }, _, world) => ({
    sends: say`tells ${nodeInSentence(framework)} that ${formatMesosTask(world, framework, task)} was lost`,
  }),
  agentRemoved: ({ agent }, self) => ({
    says: say`${master(self)} ${changedValueInSentence('removes')} agent ${nodeInSentence(agent)} from the cluster`,
    sends: say`tells ${nodeInSentence(agent)} to shut down`,
  }),

  frameworkAdmitted: ({ framework, isKnown, awaitedFrameworks }, self) => [
    {
      line: 'register.framework',
      value: framework,
      says: isKnown
        ? say`${master(self)} ${changedValueInSentence('re-registers')} framework ${nodeInSentence(framework)}`
        : say`${master(self)} registers framework ${changedValueInSentence(framework)}`,
    },
    ...noteIfAny(describeWaitForRegistrations(self, awaitedFrameworks, 0)),
  ],
  frameworkAlreadyAdmitted: ({ framework }, self) => ({
    says: say`${master(self)} has already registered framework ${nodeInSentence(framework)}`,
  }),
  registrationTimedOut: ({ missing, after_s }, self) => ({
    says: say`${master(self)} ${changedValueInSentence('stops waiting')} for ${formatTruncatedNameList(missing)}, which did not register within ${after_s} s`,
  }),
  unknownFrameworkReplied: ({ framework }, self) => ({
    says: say`${master(self)} has no registration for framework ${nodeInSentence(framework)}`,
    sends: say`asks ${nodeInSentence(framework)} to register`,
  }),
  frameworkSeenAlive: ({ framework }, self) => ({
    says: say`${master(self)} receives a heartbeat reply, so it knows that framework ${nodeInSentence(framework)} is alive`,
  }),
  frameworkAvailable: ({ framework, hasReconnected }, self) => ({
    line: 'revive.note',
    value: framework,
    says: say`${master(self)} learns that ${nodeInSentence(framework)} ${changedValueInSentence(hasReconnected ? 'has reconnected' : 'wants offers')}`,
  }),
  tasksFoundMissing: ({ framework, tasks }, self, world) => ({
    line: 'status.forward',
    says: say`${master(self)} finds that no agent is running ${nodeInSentence(framework)}’s ${formatMesosTasks(world, framework, tasks)}`,
    sends: say`tells ${nodeInSentence(framework)} that ${tasks.length === 1 ? 'the task was' : 'the tasks were'} ${changedValueInSentence('lost')}`,
  }),
  frameworkDisconnected: ({ framework, hadOffers }, self) => ({
    line: 'watch.away',
    value: framework,
    says: say`${master(self)} ${changedValueInSentence(hadOffers ? 'withdraws its offer' : 'stops making offers')} to ${nodeInSentence(framework)}, because ${nodeInSentence(framework)} no longer answers heartbeats`,
  }),
  frameworkRemoved: ({ framework, hosts, cause, failover_us }, self) => ({
    says: say`${master(self)} ${changedValueInSentence(`removes framework ${framework}`)} ${cause === 'operator' ? 'at the operator’s request' : `because the framework did not reconnect within ${(failover_us as number) / 1e6} s`}`,
    sends: say`tells ${nodeInSentence(framework)} to stop${hosts.length === 0 ? [] : say` and tells ${formatTruncatedNameList(hosts)} to kill ${nodeInSentence(framework)}’s tasks`}`,
  }),
  teardownResent: ({ framework }, self) => ({
    says: say`${master(self)} has already removed framework ${nodeInSentence(framework)}`,
    sends: say`tells ${nodeInSentence(framework)} to stop`,
  }),
  teardownConfirmed: ({ framework }, self) => ({
    says: say`${master(self)} learns that framework ${nodeInSentence(framework)} has stopped`,
  }),
}

const noteIfAny = (says: Sentence | undefined) => (says === undefined ? [] : [{ says }])

const describeForwarding = (agent: string, framework: string, isFrameworkGone: boolean) =>
  isFrameworkGone
    ? say`acknowledges the update to agent ${nodeInSentence(agent)}`
    : say`forwards the status update to ${nodeInSentence(framework)}`

export const describeLeadingMasterCrash = (self: Address, hasStandby: boolean): Sentence =>
  hasStandby
    ? say`${master(self)} crashes. Running tasks continue, and a standby master will take over after a session timeout`
    : say`${master(self)} crashes. Running tasks continue, but no offers are made until it recovers`
