import type { Recording } from '../../../engine/record/recording.ts'
import { findUnderReplicatedBlocks } from '../../../protocols/hdfs/checks/invariants.ts'
import { NAMENODE } from '../../../protocols/mapreduce/constants.ts'
import { isMachineName, STORE_CLIENT_ADDRESS } from '../../../protocols/stack/addresses.ts'
import {
  getMapReduceClusterInStack,
  isMachineUp,
  machineNamesInWorld,
  wordCountsWrittenToStore,
} from '../../../protocols/stack/layers.ts'
import { listCrashedSenderKeySteps } from '../../hdfs/story/crashedSender.ts'
import { nodeNounPhrase } from '../../stepSentence.ts'
import type { LabStory } from '../../story/labStory.ts'
import { createStartStep } from '../../story/storyParts.ts'
import { measureStackOutcome } from './stackOutcome.ts'
import type { FinishedStackRun } from './stackRun.ts'

/**
 * The label and headline of each crash, and of the first milestone of other kinds. `#` stands for the milestone's
 * machines.
 */
const KEY_STEPS_BY_MILESTONE: Readonly<Record<string, readonly [label: string, headline: string]>> = {
  inputWritten: [
    'Input in HDFS',
    'HDFS stores the input first, so that map tasks can run on the machines that have their blocks.',
  ],
  crashMachine: [
    '# crashes',
    'Machine # crashes in all five layers at once. Each layer must detect the crash with its own timeout.',
  ],
  jobLosesMachine: [
    'Tasks lost',
    'Mesos reports a lost task on #, so the jobtracker marks the machine dead and schedules its work again.',
  ],
  agentDead: [
    'Agent lost',
    'The Mesos master has missed the reports of agent #, so it stops offering that agent’s resources.',
  ],
  workerFailed: ['Worker lost', 'The jobtracker finds that worker # has failed, so it schedules any lost work again.'],
  datanodeDead: [
    'Datanode lost',
    'The namenode marks # dead. Its heartbeat timeout is long, because copying blocks is costly.',
  ],
  mapsDone: ['Maps done', 'All map tasks have finished, so the reducers can fetch and add up the counts.'],
  jobDone: [
    'Job done',
    'The job is done. Its reducers passed their counts to the store, which uses Chord to place each word.',
  ],
  fullyReplicated: [
    'HDFS repaired',
    'Every block is fully replicated again, because the namenode had the surviving replicas copied.',
  ],
  storeUnavailable: [
    'No quorum',
    'The store client abandons its request, because too few replicas answer for a quorum.',
  ],
}

/** The namenode reports full replication even if it has not yet detected another crash. */
const isFullyReplicatedAt = (recording: Recording, step: number): boolean =>
  findUnderReplicatedBlocks(getMapReduceClusterInStack(recording.frame(step)))?.length === 0

/** Mesos and HDFS both have a milestone `markDead`, so these get a kind for each layer. */
const listMilestones = (recording: Recording) =>
  recording.milestones
    .filter(({ kind, step }) => kind !== 'fullyReplicated' || isFullyReplicatedAt(recording, step))
    .map((milestone) =>
      milestone.kind === 'markDead'
        ? { ...milestone, kind: recording.step(milestone.step)?.node === NAMENODE ? 'datanodeDead' : 'agentDead' }
        : milestone,
    )

export const stackStory: LabStory<FinishedStackRun> = {
  outcome: measureStackOutcome,
  nameNode: (node) =>
    isMachineName(node) ? [String(node)] : node === STORE_CLIENT_ADDRESS ? ['the store client'] : nodeNounPhrase(node),
  keySteps: ({ recording }) => [
    createStartStep(['Five layers share the same machines, so the crash of one machine affects all of them.']),
    ...listMilestones(recording).flatMap(({ kind, args, step }, i, all) => {
      const texts = KEY_STEPS_BY_MILESTONE[kind]?.map((text) => text.replace('#', args.join(', ')))
      const isShown = kind === 'crashMachine' || all.findIndex((other) => other.kind === kind) === i
      return texts && isShown ? { step, label: texts[0] as string, headline: texts.slice(1) } : []
    }),
    ...listCrashedSenderKeySteps(recording),
  ],
  suggest({ end }) {
    const down = machineNamesInWorld(end).find((name) => !isMachineUp(end, name))
    if (down !== undefined)
      return {
        ...(wordCountsWrittenToStore(end).size > 0 || getMapReduceClusterInStack(end).client.phase === 'idle'
          ? { question: `Which layers use ${down} again when it comes back?`, measure: `machine:${down}` }
          : { question: `Does the job finish after ${down} comes back?`, measure: 'job' }),
        label: `Recover ${down}`,
        actions: [{ do: 'recover', node: down }],
      }
    const { phase } = getMapReduceClusterInStack(end).client
    if (phase === 'idle')
      return {
        question: 'How does a job use the five layers?',
        measure: 'counts',
        label: 'Submit the job',
        actions: [{ do: 'submit' }],
      }
    if (phase !== 'done') return undefined
    return {
      question: 'Do the counts survive the crash of a machine?',
      measure: 'counts',
      label: 'Crash w1',
      actions: [{ do: 'crash', node: 'w1' }],
    }
  },
}
