import type { Fact } from '../../../engine/kernel/fact.ts'
import { distinctItems, includesKind, withoutItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatJobFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import type { QuorumGetResult, QuorumRequest } from '../../../protocols/quorum/messages.ts'
import type { CombinedSystemsAction, CombinedSystemsConfig } from '../../../protocols/stack/config.ts'
import { formatRequestBetweenLayers, type RequestBetweenLayers } from '../../../protocols/stack/layerRequests.ts'
import {
  getMapReduceClusterInStack,
  getStoreClientState,
  getStoreReplicaOnMachine,
  isMachineUp,
  listJobTasksInStack,
  liveMachinesInRingOrder,
  machineNamesInWorld,
  wordCountsWrittenToStore,
} from '../../../protocols/stack/layers.ts'
import { combinedSystemsProperties } from '../../../protocols/stack/properties.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listCauses } from '../../causes/experimentEvidence.ts'
import {
  altersOutcomePart,
  claimDefinitionOfJob,
  createJobOutcome,
  formatJobDelay,
  formatJobEnd,
} from '../../story/jobFaults.ts'
import type { CauseExperiment, Conclusion, FinishedRun, OutcomePart } from '../../story/labStory.ts'
import { outcomeInSentence } from '../../story/storyParts.ts'

export type FinishedStackRun = FinishedRun<unknown, CombinedSystemsConfig, Fact, CombinedSystemsAction>

interface Finding {
  readonly kind: string
  readonly outcome: string
  /** The rest of the sentence. */
  readonly cause: string
  readonly isBad: boolean
  /** The experiments of the changes that the sentence names. */
  readonly named: readonly CauseExperiment[]
  /** The word whose count the sentence is about. */
  readonly key?: string
}

const createStackFinding =
  (isBad: boolean) =>
  (kind: string, outcome: string, cause: string, named: Finding['named'] = [], key?: string): Finding => ({
    kind,
    outcome,
    cause,
    isBad,
    named,
    key,
  })
const [good, bad] = [createStackFinding(false), createStackFinding(true)]

export const listCrashedMachines = ({ end }: FinishedStackRun): string[] =>
  machineNamesInWorld(end).filter((name) => !isMachineUp(end, name))

export const listWordsOnLiveMachines = ({ end }: FinishedStackRun): string[] =>
  distinctItems(liveMachinesInRingOrder(end).flatMap((name) => Object.keys(getStoreReplicaOnMachine(end, name).copies)))

export const listRepeatedTasks = ({ end }: FinishedStackRun) =>
  listJobTasksInStack(end).filter(({ attempts }) => attempts.length > 1)

/** The requests between layers that are sent only once. */
const UNREPEATED_REQUESTS = ['submit', 'launched', 'lost', 'finish', 'results']

/** Returns the crashes that alter one of these parts of the outcome. */
const listCrashesBehind = (run: FinishedStackRun, ...parts: string[]) =>
  listCauses(run).filter((one) => one.change.action?.do === 'crash' && parts.some((id) => altersOutcomePart(one, id)))

/** Returns " after the crash of w1 and w2", or nothing if there is no such crash. */
function formatCrashes(crashes: Finding['named']): string {
  const machines = distinctItems(crashes.map(({ change }) => String(change.action?.node)))
  return machines.length > 0 ? ` after the crash of ${formatTruncatedList(machines, machines.length)}` : ''
}

/** Names the fault that keeps work from finishing. */
function explainStall(run: FinishedStackRun, ...parts: string[]): [cause: string, named: Finding['named']] {
  for (const experiment of listCauses(run)) {
    const { step } = experiment.change
    const input = fieldsOf(step?.kind === 'drop' && step.input)
    const body = input.body as RequestBetweenLayers
    if (
      input.isHandover &&
      UNREPEATED_REQUESTS.includes(body.do) &&
      parts.some((id) => altersOutcomePart(experiment, id))
    )
      return [
        `, because the message “${formatRequestBetweenLayers(body)}” was lost, and one layer never repeats such a request to another`,
        [experiment],
      ]
  }
  const crashes = listCrashesBehind(run, ...parts)
  return [formatCrashes(crashes) || ' when the run ends', crashes]
}

function describeJob(run: FinishedStackRun): Finding {
  const { phase, why } = getMapReduceClusterInStack(run.end).client
  if (phase === 'idle') return good('noJob', 'There are no counts yet', ', because the job has not been submitted')
  const crashes = listCrashesBehind(run, 'status')
  if (why)
    return bad('jobFailed', 'The job failed', `${formatCrashes(crashes)}, because ${formatJobFailure(why)}`, crashes)
  if (phase !== 'done') return bad('jobStalled', 'The job has not finished', ...explainStall(run, 'status'))
  const repeated = listRepeatedTasks(run).length
  if (repeated === 0)
    return good('jobDone', `The job finished after ${formatJobEnd(run)}`, ', without repeating a task')
  const crash = listCrashesBehind(run, 'tasks').find((one) => !crashes.includes(one) && one.alsoRemoved.length === 0)
  const delay = crash && formatJobDelay(run, crash.repeated)
  return good(
    'tasksRepeated',
    `The job finished ${delay ?? `after ${formatJobEnd(run)}`}`,
    `${crash ? ` ${delay?.endsWith('time') ? 'as' : 'than'} without the crash of ${crash.change.action?.node}` : ''}: the jobtracker ran ${formatCount(repeated, 'task')} again on resources from Mesos`,
    crash && [crash],
  )
}

function describeStore(run: FinishedStackRun): Finding {
  const { end, recording, scenario } = run
  const { n, w } = scenario.config.parts.quorum
  const live = liveMachinesInRingOrder(end).length
  const available = listWordsOnLiveMachines(run)
  const missing = withoutItems([...wordCountsWrittenToStore(end).keys()], available)
  const crashes = listCrashesBehind(run, 'counts', 'postponed')
  if (getStoreClientState(end).postponed.length > 0)
    return bad(
      'writesPostponed',
      'Some counts could not be stored',
      `, because a write needs W = ${w} replicas, and too few answered${formatCrashes(crashes)}`,
      crashes,
    )
  if (missing.length > 0)
    return bad(
      'countsUnavailable',
      `The store cannot return ${formatCount(missing.length, 'count')}`,
      `, such as that of “${missing[0]}”, because no running machine has a replica${formatCrashes(crashes)}`,
      crashes,
      missing[0],
    )
  if (!combinedSystemsProperties.checkProperty(end, 'ResultsStored').holds)
    return bad(
      'countsIncomplete',
      'The store lacks some counts or replicas',
      ...explainStall(run, 'counts', 'replicas'),
    )
  const down = listCrashedMachines(run)
  const outcome = `Each of the ${available.length} counts has ${live > n && down.length > 0 ? 'at least ' : ''}${formatCount(Math.min(n, live), 'replica')}`
  if (live < n) return bad('tooFewMachines', outcome, ` instead of N = ${n}, because no other machine is running`)
  if (down.length > 0)
    return good(
      'countsRepaired',
      outcome,
      `, because Chord repaired the ring and the next machines took over from ${formatTruncatedList(down, down.length)}`,
      run.experiments.filter(
        ({ change, matters }) => !matters && change.action?.do === 'crash' && down.includes(String(change.action.node)),
      ),
    )
  return includesKind(recording.milestones, 'crashMachine')
    ? good('machinesBack', outcome, ', because every crashed machine came back with its disk and rejoined the ring')
    : good('countsStored', outcome, `, because Chord assigns each word to N = ${n} consecutive machines on its ring`)
}

const listSettingExperiments = ({ experiments }: FinishedStackRun) =>
  experiments.filter(({ change }) => change.settings?.includes('config.parts'))

/** Describes the user's latest action if it is a read, or the last scripted read if the user has changed only R. */
function describeRead(run: FinishedStackRun): Finding | undefined {
  const { changes, scenario, original, experiments } = run
  const { r } = scenario.config.parts.quorum
  const isRChanged = r !== (original?.scenario.config.parts.quorum.r ?? r)
  const action = changes.at(-1)?.action ?? (isRChanged ? scenario.actions.at(-1) : undefined)
  if (action?.do !== 'get') return undefined
  const key = String(action.key)
  const read = findLastRead(run, key)
  const subject = `The read of “${key}”`
  const named =
    changes.length > 0 ? experiments.filter(({ change }) => change.action === action) : listSettingExperiments(run)
  if (read === undefined)
    return bad('readFailed', `${subject} fails`, `, because it cannot reach R = ${r} replicas`, named, key)
  const replicas = formatTruncatedList((read.description as QuorumRequest).replicas)
  const { copy } = fieldsOf<QuorumGetResult>(read.result)
  return good(
    'readAnswered',
    `${subject} returns ${copy?.value ?? 'no count'}`,
    `: Chord locates its replicas on ${replicas}, and R = ${r} of them answered${copy ? '' : ' without that word'}`,
    named,
    key,
  )
}

/** Says what can go wrong with the user's smaller quorums or lower replication factor, even if this run was lucky. */
function describeLostGuarantee(run: FinishedStackRun): Finding | undefined {
  const {
    quorum: { n, w, r },
    mapreduce: { replication },
  } = run.scenario.config.parts
  const named = listSettingExperiments(run)
  const before = named[0]?.repeated.scenario.config.parts
  if (before === undefined) return undefined
  if (w + r <= n && before.quorum.w + before.quorum.r > before.quorum.n)
    return bad(
      'quorumsDisjoint',
      'A read can now miss a stored count',
      `, because W + R = ${w} + ${r} does not exceed N = ${n}`,
      named,
    )
  return replication < before.mapreduce.replication
    ? bad(
        'fewerReplicas',
        `The crash of ${formatCount(replication, 'machine')} can now make the job fail`,
        `, because HDFS keeps only ${formatCount(replication, 'replica')} of each input block`,
        named,
      )
    : undefined
}

/** Explains the block replicas that disappear from the figure after the user has recovered a machine. */
function describeSurplusReplicas({ changes, recording }: FinishedStackRun): Finding | undefined {
  const { action, step } = changes.at(-1) ?? {}
  return action?.do === 'recover' &&
    recording.steps.slice(step?.index).some(({ input }) => fieldsOf(input).kind === 'discard')
    ? good('surplusRemoved', 'HDFS deleted the block replicas that it no longer needed', '')
    : undefined
}

export function describeOutcomeOfStack(run: FinishedStackRun): OutcomePart[] {
  const { end, scenario } = run
  const { phase, why } = getMapReduceClusterInStack(end).client
  if (phase !== 'done')
    return [{ id: 'status', says: why ? 'the job fails' : `the job does not ${phase === 'idle' ? 'start' : 'finish'}` }]
  const words = listWordsOnLiveMachines(run)
  const stores = liveMachinesInRingOrder(end).map((name) => getStoreReplicaOnMachine(end, name).copies)
  const { n, w, r } = scenario.config.parts.quorum
  const replicas = Math.min(n, ...words.map((word) => stores.filter((copies) => Object.hasOwn(copies, word)).length))
  const reads = distinctItems(
    scenario.actions.flatMap((action) => (action.do === 'get' && !action.omitted ? String(action.key) : [])),
  )
  return [
    { id: 'status', says: 'the job finishes' },
    createJobOutcome('counts', 'the store has', formatCount(words.length, 'count')),
    ...reads.map((key) => {
      const read = findLastRead(run, key)
      const result = read ? `returns ${fieldsOf<QuorumGetResult>(read.result).copy?.value ?? 'no count'}` : 'fails'
      return { id: `read ${key}`, says: `the read of “${key}” ${result}`, otherwise: `“${key}” is not read` }
    }),
    createJobOutcome(
      'postponed',
      'the store client postpones',
      formatCount(getStoreClientState(end).postponed.length, 'write'),
    ),
    createJobOutcome('replicas', 'each count has at least', formatCount(replicas, 'live replica')),
    createJobOutcome('time', 'the job ends after', formatJobEnd(run)),
    createJobOutcome('tasks', 'the jobtracker repeats', formatCount(listRepeatedTasks(run).length, 'task')),
    { id: 'overlap', says: `a read quorum ${w + r > n ? 'always overlaps' : 'can miss'} the write quorum` },
    createJobOutcome(
      'replication',
      'HDFS tolerates',
      formatCount(scenario.config.parts.mapreduce.replication - 1, 'failed machine'),
    ),
  ]
}

/** Returns the store's answer to the last request for a word, if there is an answer. */
function findLastRead({ end, recording, scenario }: FinishedStackRun, key: string) {
  const index = scenario.actions.findLastIndex((action) => action.do === 'get' && action.key === key)
  const start_us = recording.steps.find(({ action }) => action === index)?.time_us ?? Infinity
  return end.operations.find(
    ({ description, result, invoked_us }) =>
      invoked_us >= start_us &&
      fieldsOf<QuorumRequest>(description).do === 'get' &&
      fieldsOf<QuorumRequest>(description).key === key &&
      fieldsOf(result).status === 'ok',
  )
}

export function concludeStackRun(run: FinishedStackRun): Conclusion {
  const job = describeJob(run)
  const store = job.isBad || job.kind === 'noJob' ? undefined : describeStore(run)
  const latest = [store?.isBad === false ? describeLostGuarantee(run) : undefined, describeRead(run)]
  const isJobAffected =
    job.kind === 'tasksRepeated' && !store?.isBad && run.changes.every(({ action }) => action.do !== 'recover')
  const findings = job.isBad
    ? [job]
    : isJobAffected
      ? [...latest, job, store]
      : [...latest, store, describeSurplusReplicas(run) ?? job]
  const [first, second] = findings.filter(Boolean) as [Finding, Finding?]
  return {
    kind: first.kind,
    subjects: { keys: [first, second].flatMap((finding) => finding?.key ?? []) },
    claims: [
      ...distinctItems([...first.named, ...(second?.named ?? [])]).map((experiment) => claimOf(experiment)),
      ...claimDefinitionOfJob(run, ['submit']),
    ],
    says: [
      outcomeInSentence(first.outcome, first.isBad),
      `${first.cause}.${second ? ` ${second.outcome}${second.cause}.` : ''}`,
    ],
  }
}
