import type { StepEvent } from '../../../engine/kernel/tap.ts'
import { isOtherPartEvent, PartProjection } from '../../../engine/parts/projection.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { HDFS_LISTING } from '../../../protocols/mapreduce/listing.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import type { AnyProtocol } from '../../../protocols/registry.ts'
import type { StackConfig } from '../../../protocols/stack/config.ts'
import { formatLayerRequest, type LayerRequest } from '../../../protocols/stack/handovers.ts'
import type { StackLayer } from '../../../protocols/stack/layers.ts'
import { stackPartListing } from '../../../protocols/stack/listing.ts'
import { STACK_PARTS, STORE_CLIENT, type StackPartName } from '../../../protocols/stack/names.ts'
import { STACK_PART_PROTOCOLS, stackPartScenario } from '../../../protocols/stack/parts.ts'
import { stackProtocol } from '../../../protocols/stack/protocol.ts'
import type { BranchTree } from '../../../store/branches.ts'
import type { OpenRun } from '../../../store/opened.ts'
import { layerOf } from '../picture/places.ts'

export const partOf = (layer: StackLayer): StackPartName => (layer === 'hdfs' ? 'mapreduce' : layer)

/** Whether a message or timer of the MapReduce part belongs to HDFS. */
const isOfHdfs = (input: unknown): boolean =>
  layerOf(MAPREDUCE_CLIENT, input) === 'hdfs' || Object(input).kind === 'datanodeTick'

/**
 * Returns a function that converts the stack's run to a run that one layer's lab can draw. Views memoize by object
 * identity, so each unchanged part is created only once.
 */
export function projector(layer: StackLayer): (whole: OpenRun) => OpenRun {
  const name = partOf(layer)
  const lab = STACK_PART_PROTOCOLS[name]
  const share = {
    part: STACK_PARTS[name],
    ...(layer === 'hdfs' && { has: isOfHdfs }),
  }
  const protocol: AnyProtocol = {
    ...(stackProtocol as AnyProtocol),
    label: (message) => lab.label(message),
    describeEvent: (event) =>
      isOtherPartEvent(event) ? 'event in another layer' : (handoverWords(event) ?? lab.describeEvent?.(event)),
    stuck: () => [],
  }
  const projectionOf = once((whole: Recording<unknown>) => new PartProjection(whole, share, stackProtocol))
  const recordingOf = (whole: Recording<unknown>) => projectionOf(whole).recording()
  const frameOf = once(({ recording, cursor, revealsFuture }: Frame<unknown>) =>
    recordingOf(recording as Recording<unknown>).frame(cursor, revealsFuture),
  )
  const scenarioOf = once((whole: Scenario) => layerScenario(whole, layer))
  const treeOf = once((whole: BranchTree) => whole.mapScenarios(scenarioOf))
  const listingOf = once((whole: Scenario) => [
    ...new Set([...stackPartListing(whole, name), ...(name === 'mapreduce' ? HDFS_LISTING : [])]),
  ])
  return once((whole: OpenRun) => ({
    ...whole,
    protocol,
    scenario: scenarioOf(whole.scenario),
    tree: treeOf(whole.tree),
    listing: listingOf(whole.scenario),
    recording: recordingOf(whole.recording),
    frame: frameOf(whole.frame),
  }))
}

/** The client's `submit` command is a user action, not the handover with the same name. */
function handoverWords({ kind, node, input }: StepEvent): string | undefined {
  const label = kind === 'command' && node !== MAPREDUCE_CLIENT ? formatLayerRequest(input as LayerRequest) : undefined
  return label && `${node} receives “${label}”`
}

/** Returns the scenario that the layer's lab views read. It is never run, and its `lab` is still the stack. */
function layerScenario(whole: Scenario, layer: StackLayer): Scenario {
  const own = { ...stackPartScenario(whole, partOf(layer)), lab: whole.lab, summary: whole.summary }
  if (layer === 'hdfs') {
    const timeout_s = (whole.config as StackConfig).parts.mapreduce.datanode_timeout_s
    return { ...own, config: { ...(own.config as object), input: undefined, timeout_s } }
  }
  // A placeholder put makes the quorum figure show the store as a writer from the start.
  return layer === 'quorum' ? { ...own, actions: [{ do: 'put', client: STORE_CLIENT }] } : own
}

function once<Key extends object, Value>(make: (key: Key) => Value): (key: Key) => Value {
  const made = new WeakMap<Key, Value>()
  return (key) => {
    const value = made.get(key) ?? make(key)
    made.set(key, value)
    return value
  }
}
