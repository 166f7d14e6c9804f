import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { formatMesosMaster, NEXT_OFFER_CRITERION_TEXTS } from '../../../narration/mesos/phrases.ts'
import { changedValueInSentence, say } from '../../../narration/sentence.ts'
import {
  hasStandbyMaster,
  isMesosLeaderUp,
  leadingMasterState,
  mesosLeaderOf,
} from '../../../protocols/mesos/leader.ts'
import { MAX_MISSED_AGENT_REPORTS } from '../../../protocols/mesos/master/agents.ts'
import { activeAgents } from '../../../protocols/mesos/master/allocationState.ts'
import { MAX_UNANSWERED_HEARTBEATS } from '../../../protocols/mesos/master/frameworks.ts'
import { findTaskAttempt } from '../../../protocols/mesos/state.ts'
import { mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { findOutage } from '../beliefs/reachability.ts'
import { acceptsMesosActions } from '../model/participants.ts'
import type { MesosFrame } from '../typedRun.ts'
import {
  formatNames,
  formatNodesWithVerb,
  formatTasksWithVerb,
  listRunningTasks,
  listTasksInState,
} from './clusterTasks.ts'

function describeLeaderCrash(frame: MesosFrame): Sentence | undefined {
  if (isMesosLeaderUp(frame)) return undefined
  return hasStandbyMaster(frame)
    ? say`The leading master has crashed, but ${changedValueInSentence('no standby knows yet')}. A standby takes over after its timeout.`
    : say`The master has crashed, so ${changedValueInSentence('no framework gets new offers')}. The agents need no master to run their tasks.`
}

function describeUnnoticedOutage(frame: MesosFrame): Sentence | undefined {
  const [leader, master] = [mesosLeaderOf(frame), leadingMasterState(frame)]
  const connected = Object.entries(master.frameworks).filter(
    ([, { state, connected }]) => state === 'active' && connected,
  )
  const groups = [
    ['Agent', activeAgents(master), `dead after ${MAX_MISSED_AGENT_REPORTS} missed heartbeats`],
    ['Framework', connected, `disconnected after ${MAX_UNANSWERED_HEARTBEATS} missed heartbeats`],
  ] as const
  for (const [noun, entries, verdict] of groups) {
    const silent = entries.flatMap(([name]) => (findOutage(frame, name, leader) ? name : []))
    if (silent.length === 0) continue
    const haveCrashed = silent.every((name) => isNodeCrashed(frame, name))
    const truth = haveCrashed
      ? formatNodesWithVerb(noun, silent, 'has crashed', 'have crashed')
      : formatNodesWithVerb(noun, silent, 'is unreachable', 'are unreachable')
    const belief = changedValueInSentence(`${formatMesosMaster(leader)} does not know yet`)
    return say`${truth}, but ${belief}. It marks ${silent.length > 1 ? `each ${noun.toLowerCase()}` : formatNames(silent)} ${verdict}.`
  }
  return undefined
}

function describeRegistration(frame: MesosFrame): Sentence | undefined {
  const { agents, frameworks, epoch } = leadingMasterState(frame)
  const leader = formatMesosMaster(mesosLeaderOf(frame))
  const newAgents = mesosNodesWithRole(frame, 'agent').filter(
    ([name, { session }]) => agents[name]?.state !== 'active' || agents[name].session !== session,
  )
  const newFrameworks = mesosNodesWithRole(frame, 'framework').filter(([name]) => !frameworks[name]?.connected)
  const names = [...newAgents, ...newFrameworks].flatMap(([name]) => (acceptsMesosActions(frame, name) ? name : []))
  if (epoch > 1 && names.some((name) => agents[name]?.state === 'recovering'))
    return say`${capitalize(leader)} ${changedValueInSentence('does not know yet which tasks are running')}. It learns them when the agents register again.`
  if (names.length === 0) return undefined
  return say`${formatNames(names)} must ${changedValueInSentence(`register with ${leader}`)} to join the cluster.`
}

function describeTasks(frame: MesosFrame): Sentence {
  const master = leadingMasterState(frame)
  const running = listRunningTasks(frame)
  const isLive = ({ framework }: { readonly framework: string }) => acceptsMesosActions(frame, framework)
  const launched = listTasksInState(frame, 'staging').filter((task) => isLive(task) && !findTaskAttempt(running, task))
  if (launched.length > 0) {
    const hosts = formatNames(distinctItems(launched.map(({ agent }) => agent ?? '')))
    return say`${formatTasksWithVerb(frame, launched, 'has', 'have')} been ${changedValueInSentence(`placed on ${hosts}`)}. Every launch goes through the master.`
  }
  const waiting = listTasksInState(frame, 'waiting').filter(isLive)
  if (waiting.length > 0) {
    const rule = `Of the frameworks that ask for offers, the framework with ${NEXT_OFFER_CRITERION_TEXTS[master.allocator]} goes first.`
    return say`${formatTasksWithVerb(frame, waiting, 'is', 'are')} ${changedValueInSentence('waiting for resources')}.${master.scheduler ? '' : ` ${rule}`}`
  }
  const unreported = listTasksInState(frame, 'running').filter(
    (task) => isLive(task) && !findTaskAttempt(running, task),
  )
  if (unreported.length > 0)
    return say`${formatTasksWithVerb(frame, unreported, 'no longer runs', 'no longer run')}. A framework learns this only from ${changedValueInSentence('a status update')}.`
  if (running.length === 0) return ['No task is running.']
  const hosts = formatNames(distinctItems(running.map(({ agent }) => agent)))
  return say`${formatTasksWithVerb(frame, running, 'is', 'are')} running on ${hosts}.`
}

function describeRemoval(frame: MesosFrame): Sentence | undefined {
  const names = frame.addresses.map(String).filter((name) => isNodeUp(frame, name) && !acceptsMesosActions(frame, name))
  if (names.length === 0) return undefined
  return say`The master has ${changedValueInSentence(`removed ${formatNames(names)}`)}. A removed node runs until the master’s message arrives.`
}

export const describeMesosActivity = (frame: MesosFrame): Sentence =>
  describeLeaderCrash(frame) ??
  describeUnnoticedOutage(frame) ??
  describeRemoval(frame) ??
  describeRegistration(frame) ??
  describeTasks(frame)
