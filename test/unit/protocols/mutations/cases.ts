import { chordCases } from './chord.ts'
import { mapreduceCases } from './mapreduce.ts'
import { mesosCases } from './mesos.ts'
import { overlayCases } from './overlays.ts'
import { quorumCases } from './quorum.ts'
import { raftCases } from './raft.ts'
import type { MutationCase } from './support.ts'
import { threadCases } from './threads.ts'
import { tierCases } from './tiers.ts'

export const MUTATION_CASES: readonly MutationCase[] = [
  ...chordCases,
  ...mapreduceCases,
  ...mesosCases,
  ...overlayCases,
  ...quorumCases,
  ...raftCases,
  ...threadCases,
  ...tierCases,
]
