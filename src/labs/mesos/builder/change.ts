import { sum } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { formatMesosMaster } from '../../../narration/mesos/phrases.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../../narration/sentence.ts'
import { countWords } from '../../../narration/story/concludeRun.ts'
import { isMesosLeaderUp, leadingMasterState, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import { activeAgents, totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import {
  formatResourceShare,
  formatResourcesInWords,
  resourcesEqual,
  resourcesFit,
  subtractResources,
} from '../../../protocols/mesos/resources.ts'
import { findTaskAttempt, type MesosNodeState, type TaskLaunch } from '../../../protocols/mesos/state.ts'
import type { SettledChange } from '../../../scene/builder/builderRules.ts'
import { findOffersAwaitingUser } from '../model/openOffers.ts'
import { acceptsMesosActions } from '../model/participants.ts'
import type { MesosFrame } from '../typedRun.ts'
import {
  formatNames,
  formatNodesWithVerb,
  formatTasksWithVerb,
  listRunningTasks,
  listTasksInState,
  type TaskName,
} from './clusterTasks.ts'

type Frames = Pick<SettledChange<MesosNodeState>, 'before' | 'after'>

const MAX_WORDS = 30

const includesTask = (tasks: readonly TaskName[], { framework, task }: TaskName): boolean =>
  tasks.some((other) => other.framework === framework && other.task === task)

const formatHosts = (tasks: readonly TaskLaunch[]): string =>
  formatNames(distinctItems(tasks.map(({ agent }) => agent)))

function describeMaster({ before, after }: Frames): Sentence[] {
  const running = listRunningTasks(after)
  const survivors = listRunningTasks(before).filter((task) => findTaskAttempt(running, task))
  const isUp = isMesosLeaderUp(after)
  if (isUp && leadingMasterState(after).epoch === leadingMasterState(before).epoch) return []
  const leader = capitalize(formatMesosMaster(mesosLeaderOf(after)))
  const hasRegistrations = activeAgents(leadingMasterState(after)).length > 0
  const state = !isUp
    ? say`${wrongValueInSentence('No master is making offers')}.`
    : hasRegistrations
      ? say`${leader} ${changedValueInSentence('rebuilt its state')} from the agents’ registrations.`
      : say`${leader} leads, but has no live agent.`
  return survivors.length > 0 ? [state, say`${formatTasksWithVerb(after, survivors, 'kept running')}.`] : [state]
}

/** Returns the master's verdicts on silent nodes, and the registrations. */
function describeMembers({ before, after }: Frames): { timeouts: Sentence[]; registrations: Sentence[] } {
  const [old, now] = [leadingMasterState(before), leadingMasterState(after)]
  const select = <Entry>(entries: Record<string, Entry>, test: (entry: Entry, name: string) => boolean) =>
    Object.entries(entries).flatMap(([name, entry]) => (test(entry, name) ? name : []))
  const dead = select(now.agents, ({ state }, name) => state === 'lost' && old.agents[name]?.state !== 'lost')
  const disconnected = select(
    now.frameworks,
    ({ state, connected }, name) => state === 'active' && !connected && old.frameworks[name]?.connected !== false,
  )
  const agents = select(
    now.agents,
    ({ state, session }, name) => state === 'active' && old.agents[name]?.session !== session,
  )
  const frameworks = select(
    now.frameworks,
    ({ state, connected }, name) => state === 'active' && connected && !old.frameworks[name]?.connected,
  )
  const verdicts = [
    ...(dead.length > 0 ? [`${formatNames(dead)} dead`] : []),
    ...(disconnected.length > 0 ? [`${formatNames(disconnected)} disconnected`] : []),
  ]
  const registered = [
    ...(agents.length > 0 ? [formatNodesWithVerb('agent', agents, '').trim()] : []),
    ...(frameworks.length > 0 ? [formatNodesWithVerb('framework', frameworks, '').trim()] : []),
  ]
  return {
    timeouts:
      verdicts.length > 0
        ? [say`After a timeout, the master ${changedValueInSentence(`marked ${verdicts.join(' and ')}`)}.`]
        : [],
    registrations:
      registered.length > 0
        ? [say`${capitalize(registered.join(' and '))} ${changedValueInSentence('registered with the master')}.`]
        : [],
  }
}

function describeUnregisteredNodes(after: MesosFrame): Sentence[] {
  const { agents, frameworks } = leadingMasterState(after)
  const names = after.addresses
    .map(String)
    .filter(
      (name) =>
        after.state(name)?.role !== 'master' && acceptsMesosActions(after, name) && !(agents[name] ?? frameworks[name]),
    )
  return names.length > 0 ? [say`${formatNames(names)} ${names.length > 1 ? 'have' : 'has'} not registered.`] : []
}

function describeTaskChanges({ before, after }: Frames): Sentence[] {
  const [old, now] = [listRunningTasks(before), listRunningTasks(after)]
  const started = now.filter((task) => !findTaskAttempt(old, task))
  const [restarted, fresh] = [true, false].map((wasRunning) =>
    started.filter((task) => includesTask(old, task) === wasRunning),
  ) as [TaskLaunch[], TaskLaunch[]]
  // The agents' records also show the end of a task whose framework has not been told.
  const earlier = new Set(before.operations.flatMap(({ id, result }) => (result === undefined ? [] : id)))
  const finished = after.operations.flatMap(({ id, description, result }) =>
    !earlier.has(id) && (result as { state?: string } | undefined)?.state === 'finished'
      ? (description as TaskName)
      : [],
  )
  const ended = old.filter((task) => !includesTask(now, task) && !includesTask(finished, task))
  const sentences: (Sentence | false)[] = [
    restarted.length > 0 &&
      say`${formatTasksWithVerb(after, restarted, 'was lost and runs', 'were lost and run')} ${changedValueInSentence(`again on ${formatHosts(restarted)}`)}.`,
    ended.length > 0 && say`${formatTasksWithVerb(after, ended, 'no longer runs', 'no longer run')}.`,
    fresh.length > 0 &&
      say`${formatTasksWithVerb(after, fresh, 'now runs', 'now run')} ${changedValueInSentence(`on ${formatHosts(fresh)}`)}.`,
    finished.length > 0 &&
      say`${formatTasksWithVerb(after, finished, 'has', 'have')} ${changedValueInSentence('finished')}.`,
  ]
  return sentences.filter((sentence) => sentence !== false)
}

/** Says what the settled cluster still waits for: the user's answer, or resources. */
function describeWaitingTasks(after: MesosFrame): Sentence[] {
  const waiting = listTasksInState(after, 'waiting').filter(({ framework }) => acceptsMesosActions(after, framework))
  const [offer] = findOffersAwaitingUser(after)
  if (offer !== undefined && isMesosLeaderUp(after)) {
    const fits = offer.waiting.some(([, task]) => offer.offered.values().some((free) => resourcesFit(task, free)))
    const advice = fits ? 'Drag a task onto an offered agent.' : 'No waiting task fits, so you can only decline.'
    return [say`The offer to ${offer.framework} ${changedValueInSentence('waits for your answer')}. ${advice}`]
  }
  if (waiting.length === 0) return []
  const agents = activeAgents(leadingMasterState(after)).filter(([name]) => isNodeUp(after, name))
  const hasSpace = waiting.some((task) =>
    agents.some(([, { total, allocated }]) => resourcesFit(task, subtractResources(total, allocated))),
  )
  const subject = formatTasksWithVerb(after, waiting, 'is waiting', 'are waiting')
  if (hasSpace || !isMesosLeaderUp(after)) return [say`${subject}.`]
  return [
    say`${subject}, and ${wrongValueInSentence(agents.length > 0 ? 'no agent has enough free resources' : 'no agent is available')}.`,
  ]
}

function describeTotals({ before, after }: Frames): Sentence[] {
  if (!isMesosLeaderUp(after)) return []
  const [old, now] = [leadingMasterState(before), leadingMasterState(after)]
  const oldShares = new Map(
    rankFrameworks(old).map(({ framework, dominant }) => [framework, formatResourceShare(dominant)]),
  )
  const shares = rankFrameworks(now).flatMap(({ framework, dominant }) => {
    const share = formatResourceShare(dominant)
    return share === (oldShares.get(framework) ?? formatResourceShare(0)) ? [] : `${share} for ${framework}`
  })
  const total = totalClusterResources(now)
  const sentences: (Sentence | false)[] = [
    !resourcesEqual(total, totalClusterResources(old)) &&
      say`The cluster now has ${total.cpus > 0 ? formatResourcesInWords(total) : 'no resources'}.`,
    shares.length > 0 && say`The dominant share is now ${formatNames(shares)}.`,
  ]
  return sentences.filter((sentence) => sentence !== false)
}

/** The most important changes come first, and the sentence omits the rest if it gets too long. */
export function describeMesosChange(frames: Frames): Sentence {
  const { timeouts, registrations } = describeMembers(frames)
  const changes = [
    ...timeouts,
    ...describeMaster(frames),
    ...describeUnregisteredNodes(frames.after),
    ...describeTaskChanges(frames),
    ...registrations,
    ...describeTotals(frames),
  ]
  const waiting = describeWaitingTasks(frames.after)
  const kept = changes.filter(
    (_, i) => i === 0 || sum([...changes.slice(0, i + 1), ...waiting], countWords) <= MAX_WORDS,
  )
  const sentences = [...kept, ...waiting]
  if (sentences.length === 0) return ['The running tasks and the shares are the same as before.']
  return sentences.flatMap((sentence, i) => (i === 0 ? sentence : [' ', ...sentence]))
}
