import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { runQuorumScript } from '../../../experiments/quorum/requestRun.ts'
import { listLegalQuorumSizes, probabilityOfNoQuorum } from '../../../experiments/quorum/voting.ts'
import { quorumExerciseUrlCodec, quorumSystemOfExercise } from './exerciseState.ts'
import { parseQuorumRequestList } from './requestList.ts'

export async function computeQuorumExercisePageResults(urlState: string): Promise<RunResultSnapshot> {
  const state = quorumExerciseUrlCodec.read(urlState)
  const system = quorumSystemOfExercise(state)
  const { voteCounts, totalVotes, w, r } = system
  if (state.question === 'pairs') {
    return { legalPairs: listLegalQuorumSizes(totalVotes, state.rule).flatMap(({ reads }) => reads).length, w, r }
  }
  if (state.question === 'availability') {
    const blocked = (size: number) => 100 * probabilityOfNoQuorum(voteCounts, size, state.p)
    return { blockedReads_percent: blocked(r), blockedWrites_percent: blocked(w), w, r }
  }
  const requests = parseQuorumRequestList(state.requests, system)
  if (!requests.ok) return {}
  const { outcomes } = runQuorumScript('Requests', system, requests.value)
  return {
    successfulRequests: outcomes.filter(({ isOk }) => isOk).length,
    staleReads: outcomes.filter(({ isStale }) => isStale).length,
  }
}
