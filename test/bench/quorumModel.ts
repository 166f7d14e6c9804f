import { SCENARIO_SCHEMA_VERSION } from '../../src/engine/scenario/scenario.ts'

/** One key on three replicas with W = R = 2. One client puts a value, and each reader gets it, all concurrently. */
export interface QuorumModel {
  readonly readers: number
  /** Without write-back, two gets can see the new and then the old value, which is not linearizable. */
  readonly hasWriteBack: boolean
}

export const QUORUM_MODEL_PROPERTY = 'Linearizable'

/** The answer of one search, with its number of states and its CPU time. */
export interface TimedVerdict {
  readonly outcome: string
  readonly states: number
  readonly seconds: number
}

/** Returns the model as the text of a scenario file. */
export function formatQuorumScenario({ readers, hasWriteBack }: QuorumModel): string {
  const gets = Array.from({ length: readers }, (_, i) => ({ do: 'get', client: `reader${i + 1}`, key: 'k' }))
  return JSON.stringify({
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'quorum',
    title: 'Concurrent put and gets',
    config: { nodes: ['N1', 'N2', 'N3'], n: 3, w: 2, r: 2, ...(hasWriteBack && { read: 'writeBack' }) },
    actions: [{ do: 'put', client: 'writer', key: 'k', value: 'new' }, ...gets],
  })
}

export const describeQuorumModel = ({ readers, hasWriteBack }: QuorumModel): string =>
  `1 put, ${readers} ${readers === 1 ? 'get' : 'gets'}, ${hasWriteBack ? 'with' : 'without'} write-back`

export const formatTimedVerdict = (name: string, { outcome, states, seconds }: TimedVerdict): string =>
  `  ${name.padEnd(14)}${outcome.padEnd(9)}${states.toLocaleString('en').padStart(10)} states${seconds.toFixed(2).padStart(8)} s`
