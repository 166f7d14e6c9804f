import type { Step } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { say } from '../../sentence.ts'
import { nodeAsSentenceObject } from '../nodePhrases.ts'
import { type FinishedHdfsRun, type HdfsExperiment, type HdfsFinding, isHdfsNodeLive } from './hdfsRun.ts'

function explainHarmlessCrash(
  { end, recording }: FinishedHdfsRun,
  { repeated }: HdfsExperiment,
  node: string,
): Sentence | undefined {
  const name = nodeAsSentenceObject(node)
  const state = end.state(node)
  if (repeated.recording.steps.some((step) => step.kind === 'crash' && step.node === node))
    return say`${name} crashes in this scenario anyway`
  if (node === NAMENODE) return isHdfsNodeLive(end, node) ? say`${name} recovered with its metadata` : undefined
  if (state?.role !== 'worker') return say`${name} stores no blocks and no metadata`
  if (!isHdfsNodeLive(end, node))
    return Object.keys(state.blocks).length === 0 ? say`${name} stores no block` : undefined
  return recording.milestones.some(({ kind, args }) => kind === 'markDead' && args.includes(node))
    ? undefined
    : say`${name} was back with its disk before the namenode marked it dead`
}

/** Says why the user's latest harmless fault is harmless, if the run shows the reason. */
export function describeAbsorbedHdfsFault(run: FinishedHdfsRun): HdfsFinding | undefined {
  const experiment = run.experiments.findLast(({ change, matters }) => change.isByUser && change.step && !matters)
  if (experiment === undefined) return undefined
  const { kind, node, messageId } = experiment.change.step as Step
  const isHeartbeat = fieldsOf<MapReduceMessage>(run.recording.message(messageId ?? -1)?.message).kind === 'heartbeat'
  const reason =
    kind === 'crash'
      ? explainHarmlessCrash(run, experiment, String(node))
      : isHeartbeat &&
        kind === 'drop' &&
        say`the namenode marks a datanode dead only after ${run.scenario.config.timeout_s} s of silence`
  if (!reason) return undefined
  const subject = capitalize(sentenceToText(experiment.change.name))
  return {
    kind: 'faultAbsorbed',
    says: say`${subject} does not change the outcome, because ${reason}.`,
    claims: [claimOf(experiment)],
  }
}
