import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { say } from '../../sentence.ts'
import { createFinding, type RunFinding } from '../../story/storyParts.ts'
import { replicasInSentence } from '../phrases.ts'
import { explainFinalReplicas, inspectFinalReplicas } from './finalState.ts'
import type { FinishedQuorumRun, QuorumFinding } from './finding.ts'
import { listQuorumFindings } from './findings.ts'
import { quorumMessageOf } from './obstacles.ts'

/**
 * Says what has followed the user's last change, if that change came after the step of the run's main finding. The
 * figure never goes back before that change, so it would contradict a sentence about the earlier request alone.
 */
export function explainQuorumAftermath(
  run: FinishedQuorumRun,
  mainStep = Infinity,
): (RunFinding & Partial<QuorumFinding>) | undefined {
  const { index = 0, kind = '', node } = run.changes.at(-1)?.step ?? {}
  const events: Record<string, string> = {
    heal: 'the partition heals',
    recover: `${node} recovers`,
    crash: `${node} crashes`,
    partition: 'the network is partitioned',
  }
  const event = events[kind]
  if (event === undefined || index <= mainStep) return undefined
  const later = listQuorumFindings(run).filter(({ step }) => step > index)
  const request = later.find(({ isBad }) => isBad) ?? later.at(-1)
  if (request) return { ...request, outcome: `after ${event}, ${request.outcome.replace(/ anyway$/, '')}` }
  if (kind !== 'heal' && kind !== 'recover') return undefined
  const state = explainFinalReplicas(run)
  if ((state?.step ?? 0) > index) return state
  const { scheme, sloppy } = run.scenario.config
  const { outdated = [] } = inspectFinalReplicas(run) ?? {}
  const wasSeparated = (name: string) =>
    run.recording.messages.some(
      (sent) => sent.to === name && sent.lost === 'partition' && quorumMessageOf(sent).kind === 'write',
    )
  const behind = outdated.filter((name) =>
    kind === 'heal' ? isNodeUp(run.end, name) && wasSeparated(name) : name === node,
  )
  if (state?.kind !== 'replicasDiffer' || behind.length === 0 || scheme !== 'quorum' || sloppy) return undefined
  return createFinding(
    state.kind,
    `after ${event}, ${kind === 'heal' ? sentenceToText(replicasInSentence(behind)) : 'it'} still ${behind.length > 1 ? 'lack' : 'lacks'} the newest value`,
    say`no new write, read repair or anti-entropy has reached ${behind.length > 1 ? 'them' : replicasInSentence(behind)} since then`,
  )
}
