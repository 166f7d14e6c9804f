// The lab runs a job if its scenario has an input, and otherwise only HDFS.

import type { MapReduceAction, MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import type { BeliefSource } from '../../../scene/beliefs.ts'
import type { BuilderRules } from '../../../scene/builder/builderRules.ts'
import { listNamenodeBeliefs } from '../../hdfs/beliefs/namenodeBeliefs.ts'
import { hdfsBuilderRules } from '../../hdfs/builder/rules.ts'
import { listMasterBeliefs } from '../beliefs/masterBeliefs.ts'
import { jobBuilderRules } from './rules.ts'

const hasJob = (config: unknown): boolean => (config as MapReduceConfig).input !== undefined

const rulesOf = (config: unknown) => (hasJob(config) ? jobBuilderRules : hdfsBuilderRules)

export const mapReduceBuilderRules: BuilderRules<MapReduceState, MapReduceConfig, MapReduceAction> = {
  findRate: (scenario) => rulesOf(scenario.config).findRate(scenario),
  isFollowed: (message, recording) => rulesOf(recording.config).isFollowed?.(message, recording),
  nameGesture: (actions, before) => rulesOf(before.config).nameGesture(actions, before),
  describeActivity: (frame, scenario) => rulesOf(scenario.config).describeActivity(frame, scenario),
  describeChange: (change) => rulesOf(change.scenario.config).describeChange(change),
}

export const mapReduceBeliefs: BeliefSource<MapReduceState, MapReduceConfig> = {
  listBeliefs(state, _, config) {
    if (state.role === 'namenode') return listNamenodeBeliefs(state, config)
    return state.role === 'master' && hasJob(config) ? listMasterBeliefs(state, config) : undefined
  },
  findMainNode: ({ config }) => (hasJob(config) ? MAPREDUCE_MASTER : NAMENODE),
}
