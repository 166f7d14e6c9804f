// Carries the values of a system from "Build your own" to the sliders of its live system.
import { least } from 'd3-array'
import type { World } from '../../engine/kernel/world.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { ChordScenario } from '../../protocols/chord/config.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'
import type { MapReduceScenario } from '../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import type { MesosScenario } from '../../protocols/mesos/scenario/config.ts'
import type { QuorumScenario } from '../../protocols/quorum/config.ts'
import { availableSliderStops, type LiveTopic } from './liveTopic.ts'
import { liveChordTopic } from './topics/chord.ts'
import { liveHdfsTopic } from './topics/hdfs.ts'
import { liveMapReduceTopic } from './topics/mapReduce.ts'
import { liveMesosTopic } from './topics/mesos.ts'
import { liveQuorumTopic } from './topics/quorum.ts'

/** For each slider, the user's value, or a sentence that says why the slider cannot take that value. */
type OwnValues = Readonly<Record<string, number | string | undefined>>
type OwnValuesReader = (scenario: Scenario, end: World) => OwnValues

function readQuorumValues(scenario: Scenario): OwnValues {
  const { n, w, r, votes = {} } = (scenario as QuorumScenario).config
  const isWeighted = Object.values(votes).some((count) => count !== 1)
  return isWeighted ? { n, w: 'The live system has no weighted votes, so it does not use your W and R.' } : { n, w, r }
}

function readChordValues(scenario: Scenario): OwnValues {
  const { maintenance } = (scenario as ChordScenario).config
  if (maintenance === 'manual') return {}
  const [period, fingerPeriod] = [maintenance.stabilize_ms, maintenance.fixFingers_ms].map((interval) =>
    typeof interval === 'object' ? (interval.min + interval.max) / 2 : interval,
  )
  return { period: period && period / 1000, fingers: period && fingerPeriod && fingerPeriod / period }
}

/** The slider sets the length of Hadoop's tasks, so it takes the length of the latest such task. */
function readMesosValues(scenario: Scenario): OwnValues {
  const { config, actions } = scenario as MesosScenario
  const added = actions.flatMap((action) => {
    if (action.do === 'submit') return { name: action.framework, tasks: [action.task] }
    return action.do === 'addFramework' ? action.framework : []
  })
  const tasks = [...config.frameworks, ...added].flatMap(({ name, tasks }) => (name === 'Hadoop' ? tasks : []))
  return { task: tasks.findLast(({ duration_s }) => duration_s !== undefined)?.duration_s }
}

/** A crashed worker counts, as a crashed replica counts in N. */
const readMapReduceValues = (scenario: Scenario, end: World): OwnValues => ({
  workers: mapReduceClusterOf(end as World<MapReduceState>).workers.length,
  backups: Number((scenario as MapReduceScenario).config.speculative),
})

function readHdfsValues(scenario: Scenario): OwnValues {
  const { replication, timeout_s } = (scenario as MapReduceScenario).config
  return { replicas: replication, timeout: timeout_s }
}

const READERS: readonly (readonly [LiveTopic, OwnValuesReader])[] = [
  [liveQuorumTopic, readQuorumValues],
  [liveChordTopic, readChordValues],
  [liveMesosTopic, readMesosValues],
  [liveMapReduceTopic, readMapReduceValues],
  [liveHdfsTopic, readHdfsValues],
]

export interface PassedValues {
  /** The live page's part of the URL. It omits the sliders for which the user's system has no value. */
  readonly urlState: string
  /** One sentence for each value that its slider could not take. */
  readonly adjustments: readonly string[]
}

/** `end` is the last frame of the scenario's run. A value halfway between two stops of a slider gets the higher stop. */
export function passOwnValues(topicId: string, scenario: Scenario, end: World): PassedValues {
  const [topic, readValues] = READERS.find(([{ id }]) => id === topicId) ?? []
  const values = readValues?.(scenario, end) ?? {}
  const settings: Record<string, number> = {}
  const adjustments: string[] = []
  for (const slider of topic?.sliders ?? []) {
    const { name, noun, unit = '' } = slider
    const own = values[name]
    if (typeof own === 'string') adjustments.push(own)
    if (typeof own !== 'number') continue
    const nearest = least(availableSliderStops(slider, settings).toReversed(), (stop) => Math.abs(stop - own)) as number
    settings[name] = nearest
    if (nearest !== own)
      adjustments.push(`The live system sets ${noun} to ${nearest}${unit} instead of ${Number(own.toFixed(3))}${unit}.`)
  }
  const urlState = Object.entries(settings).map(([name, value]) => `${name}=${value}`)
  return { urlState: urlState.join('&'), adjustments }
}
